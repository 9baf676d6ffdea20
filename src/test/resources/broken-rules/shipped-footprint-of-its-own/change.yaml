file: settings.yaml
text: 'full-5, full-8,'
instead: 'full-5, full-7, full-8,'
