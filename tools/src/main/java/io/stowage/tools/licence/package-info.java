/** {@code stowage licence}: shows and sets the licence. */
@NullMarked
package io.stowage.tools.licence;

import org.jspecify.annotations.NullMarked;
