@import dev.glomers.runner.report.serve.PageFrame
@import gg.jte.Content
@param PageFrame frame
@param Content content
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${frame.title()}</title>
<style>$unsafe{frame.style()}</style>
</head>
<body class="served">
<header class="bar">
<nav aria-label="breadcrumbs"><a href="/"><b>Glomers</b></a>
@for(PageFrame.Breadcrumb breadcrumb : frame.breadcrumbs())
<span class="quiet">/</span> <a href="${breadcrumb.address()}">${breadcrumb.name()}</a>
@endfor
</nav>
<button type="button" id="theme" hidden>theme: auto</button>
</header>
<main>
${content}
</main>
<script>$unsafe{frame.script()}</script>
</body>
</html>
