springdoc:
  # Serve the generated description at a separate path so that ApiTests can compare it with the
  # checked-in file.
  api-docs:
    path: /drawn
  writer-with-order-by-keys: true
  # The zip endpoints declare their own media type.
  default-produces-media-type: application/json
