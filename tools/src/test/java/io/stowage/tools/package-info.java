/** Tests of the command line. Commands and servers run in the process of the test. */
@NullMarked
package io.stowage.tools;

import org.jspecify.annotations.NullMarked;
