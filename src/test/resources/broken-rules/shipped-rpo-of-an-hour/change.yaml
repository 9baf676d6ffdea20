file: questionnaire.yaml
text: '{ id: minutes, label: 5 minutes, meaning: "Up to 5 minutes of commits at peak load." }'
instead: '{ id: hour, label: An hour, meaning: "Up to an hour of writes may be lost." }'
