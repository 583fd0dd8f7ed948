question: Do Gitea's requests end as they would one after the other?
services:
  db: {use: postgres, init: tar xmf database.tar -C $STORAGE}
  gitea:
    command: [sh, -c, cp app.ini $STORAGE && exec gitea web --config $STORAGE/app.ini]
    env: {GITEA_WORK_DIR: $STORAGE, HOME: $STORAGE}
    ready: {http: GET /api/healthz, within: 2 min}
    serves-clients: true
workload:
  port: 3000
  headers: {Authorization: token TOKEN}
  setup: {http: POST /api/v1/user/repos, send: {name: demo}}
init:
  only: ["/repos/{owner}/{repo}/labels*", "/repos/{owner}/{repo}/milestones*", "*/issues", "*/{index}/labels*", issueEditIssue, issueDelete, issueCreateComment, issueEditComment, issueDeleteComment]
  parameters: {owner: tester, repo: demo}
options: {time-limit: 8}
