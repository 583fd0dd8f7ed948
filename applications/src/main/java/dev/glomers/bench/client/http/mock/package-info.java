/**
 * Mocks of the HTTP servers that the system under test calls, such as a payment provider. A mock records the effects of
 * requests, so that a checker can compare them with the operations of clients.
 */
package dev.glomers.bench.client.http.mock;
