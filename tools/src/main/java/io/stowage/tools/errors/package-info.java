/** {@code stowage errors}: prints a server's error log. */
@NullMarked
package io.stowage.tools.errors;

import org.jspecify.annotations.NullMarked;
