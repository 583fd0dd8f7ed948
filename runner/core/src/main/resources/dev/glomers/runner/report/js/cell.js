startCharts();
startCommands();
