// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// LOCKSCOPE_LINUX_CALLS selects the Linux implementations in this folder; 0 selects the POSIX fallbacks.
// tst_platformposix sets it to 0 to test the fallbacks on Linux.
#ifndef LOCKSCOPE_LINUX_CALLS
#ifdef __linux__
#define LOCKSCOPE_LINUX_CALLS 1
#else
#define LOCKSCOPE_LINUX_CALLS 0
#endif
#endif
