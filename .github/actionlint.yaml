paths:
  .github/workflows/challenges.yml:
    ignore:
      # GitHub has this syntax for the workflow's own repository, but actionlint 1.7.12 does not know it (rhysd/actionlint#711).
      - 'specifying action "\$/\.github/actions/challenges" in invalid format because ref is missing'
