startNodes();
startTable();
startMarks();
startCharts();
startDetail();
