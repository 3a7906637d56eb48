/** Tests of the clients in C++, whose sources are in the folder {@code cpp}. */
@NullMarked
package io.stowage.tools.cpp;

import org.jspecify.annotations.NullMarked;
