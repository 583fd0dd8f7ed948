startTheme();
startGrid();
startNodes();
startTable();
startMarks();
startCharts();
startDetail();
