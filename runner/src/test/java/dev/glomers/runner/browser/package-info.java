/** Reports in real browsers without a window: Debian's Chromium and Firefox. */
@NullMarked
package dev.glomers.runner.browser;

import org.jspecify.annotations.NullMarked;
