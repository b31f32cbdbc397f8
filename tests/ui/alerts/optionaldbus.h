// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// A test file cannot have a conditional include, because cmake/batchtests.cmake repeats its includes unconditionally.
#ifndef LOCKSCOPE_NO_DBUS
#include <QtDBus/QDBusConnection>
#endif
