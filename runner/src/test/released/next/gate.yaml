question: Is the node as good as at its last commit?
workload: echo
node: ./echo.py
options: {node-count: 1, time-limit: 2}
