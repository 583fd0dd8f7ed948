openapi: 3.1.0
paths:
  /items:
    post:
      requestBody: {content: {application/json: {schema: {required: [count], properties: {count: {type: integer}}}}}}
  /items/{id}:
    get: {}
  /items/{id}/sell:
    post: {}
