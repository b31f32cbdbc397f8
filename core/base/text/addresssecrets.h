// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// Whether a word looks like the name of a user: `ops`, `orders-service`, `team.a`. Passwords are longer, or mix
/// letters with digits, capitals and signs; a name that does so as well (`app1`) counts as a password, for a name is
/// typed again and a password that was shown is not secret any more.
[[nodiscard]] bool looksLikeUserName(QStringView word);

/// Whether a word can hardly be a name: it speaks of a secret (`s3cret` too), has signs that names lack, or has digits
/// among small letters and capitals.
[[nodiscard]] bool looksLikePassword(QStringView word);

/// What `redis://X@host` means where nobody can be asked any more.
enum class LoneWord : quint8 {
    Password, ///< always
    Judged, ///< by looksLikeUserName()
};

/// A text in which addresses may stand, however wrong, with `***` in the place of each password: before an `@`, as
/// `password=…`, behind `-a`. Never longer than it was.
[[nodiscard]] QString withoutSecrets(const QString& text, LoneWord lone = LoneWord::Password);

} // namespace lockscope
