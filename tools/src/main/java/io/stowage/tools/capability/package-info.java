/**
 * {@code stowage capability}: lists the optional features of chunks and extent managers, and prevents or allows their
 * enabling.
 */
@NullMarked
package io.stowage.tools.capability;

import org.jspecify.annotations.NullMarked;
