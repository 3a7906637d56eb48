/** Tests of the classes that filter and summarise journal entries. */
@NullMarked
package io.stowage.tools.journal;

import org.jspecify.annotations.NullMarked;
