@import dev.glomers.runner.report.Assets
@import gg.jte.Content
@param Assets assets
@param String title
@param String kind = null
@param String images = "data:"
@param Content content
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src $unsafe{images}">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style>$unsafe{assets.style()}</style>
</head>
<body class="${kind}">${content}
<script>$unsafe{assets.script()}</script>
</body>
</html>