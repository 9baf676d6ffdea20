file: questionnaire.yaml
text: '{ id: heavy, label: Over 10 MB/s, meaning: "10 MB of WAL per second or more." }'
instead: '{ id: huge, label: Huge, meaning: "100 MB of WAL per second or more." }'
