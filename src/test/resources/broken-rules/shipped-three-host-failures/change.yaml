file: questionnaire.yaml
text: '{ id: two, label: Two, meaning: "Any two hosts can be down, whether for maintenance or after a failure." }'
instead: '{ id: three, label: Three, meaning: "Any 3 database hosts at the same time." }'
