/**
 * Transport-independent types for the frames that a client sends and receives.
 */
@NullMarked
package io.stowage.client.frame;

import org.jspecify.annotations.NullMarked;
