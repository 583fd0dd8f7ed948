<div class="controls" id="table-controls" hidden></div>
<div class="scroll" tabindex="0" role="region" aria-label="table of tests">
<table class="cells" id="table" data-csv="tests"><thead></thead><tbody></tbody></table>
</div>
<noscript><p>A script draws this table. Without one, read cells.csv beside this file.</p></noscript>
