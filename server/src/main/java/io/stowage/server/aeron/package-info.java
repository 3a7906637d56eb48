/**
 * Workarounds that depend on Aeron's private fields, file formats or undocumented behaviour. {@code
 * docs/internals/aeron.md} gives the reason and the test for each, and the steps of an Aeron upgrade.
 */
@NullMarked
package io.stowage.server.aeron;

import org.jspecify.annotations.NullMarked;
