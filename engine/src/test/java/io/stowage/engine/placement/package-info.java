/**
 * Holds the engine to the naive rules of {@code io.stowage.model.placement}: judges of what it answered, and the odd clusters and
 * requests on which both are tried. Talks to the engine in commands and queries only.
 */
package io.stowage.engine.placement;
