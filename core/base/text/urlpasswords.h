// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <string_view>

namespace lockscope {

/// What stands in place of a password.
inline constexpr char passwordMask[] = "***";

enum class MaskLength : quint8 {
    Fixed, ///< passwordMask, which does not reveal the length
    Kept, ///< one star per byte, for views that show offsets
};

/// Masks the passwords in the URLs that application data contains: `scheme://user:PASSWORD@host`, a long access token
/// in place of the user, and `password=` parameters. All other bytes stay. Takes linear time; thread-safe.
/// withoutSecrets() is for addresses that an operator typed, and masks far more eagerly.
[[nodiscard]] QByteArray withMaskedUrls(QByteArrayView bytes, MaskLength length = MaskLength::Fixed);

/// Whether a parameter or field of this name has a password. Thread-safe.
[[nodiscard]] bool isPasswordParameter(std::string_view name);

/// Whether the bytes contain `://`, also as JSON may escape it. Fast.
[[nodiscard]] bool containsUrl(QByteArrayView bytes);

} // namespace lockscope
