/** Tests of this build with the programs and data of earlier releases, and with a future schema. */
@NullMarked
package io.stowage.system.upgrade;

import org.jspecify.annotations.NullMarked;
