/** Tests of extent managers and other client programs against a real cluster. */
@NullMarked
package io.stowage.system.sdk;

import org.jspecify.annotations.NullMarked;
