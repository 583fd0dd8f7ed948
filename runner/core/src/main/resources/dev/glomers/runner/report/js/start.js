startTheme();
startGrid();
startNodes();
startTable();
startCharts();
startMarks();
startDetail();
