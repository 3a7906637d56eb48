/**
 * Tests the engine's placement against the reference model in {@code io.stowage.model.placement}. Contains checkers for
 * replies, and generators of random clusters and requests. The tests use the engine only through commands and queries.
 */
package io.stowage.engine.placement;
