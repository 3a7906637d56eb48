/** {@code stowage serve}: runs a server or a member. */
@NullMarked
package io.stowage.tools.serve;

import org.jspecify.annotations.NullMarked;
