/** {@code stowage journal}: verify, summarise, dump and replay a journal. Needs no server. */
@NullMarked
package io.stowage.tools.journal;

import org.jspecify.annotations.NullMarked;
