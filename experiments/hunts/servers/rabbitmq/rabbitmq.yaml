# A quorum queue confirms a message when a majority of its replicas have it: https://www.rabbitmq.com/docs/quorum-queues
question: Does a quorum queue of RabbitMQ deliver the messages that it has confirmed?

workload: ./numbers.yaml
node: {command: [/usr/bin/python3, rabbitmq_node.py], cwd: ., env: {PYTHONPATH: ../python, PYTHONDONTWRITEBYTECODE: 1}}
options: {node-count: 3, rate: 10, time-limit: 10, nemesis: "partition,kill", nemesis-interval: 3}
