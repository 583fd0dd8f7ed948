openapi: 3.0.3
info: {title: The shop's gift cards, version: "1"}
paths:
  /cards:
    post:
      summary: Issue a gift card with a balance of 100.
      responses:
        "201": {$ref: "#/components/responses/card"}
  /cards/{id}:
    get:
      summary: Read a card.
      parameters: [{$ref: "#/components/parameters/id"}]
      responses:
        "200": {$ref: "#/components/responses/card"}
  /cards/{id}/spend:
    post:
      summary: Pay with a card.
      parameters: [{$ref: "#/components/parameters/id"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [amount]
              properties:
                amount: {type: integer, minimum: 1, maximum: 100}
      responses:
        "200": {description: The amount is debited.}
        "409": {description: The balance is too low.}
components:
  parameters:
    id: {name: id, in: path, required: true, schema: {type: integer}}
  responses:
    card:
      description: The card.
      content:
        application/json:
          schema:
            type: object
            properties:
              id: {type: integer}
              balance: {type: integer}
