// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QMap>
#include <QString>

namespace lockscope {

class LockFilter;
class ReleaseReview;

/// The hosts whose locks a `holder:`, `host:` or `owner:` term has selected. Such a term usually means one host, but
/// `web-3` is also a whole word of `web-3-canary`. A value without I/O.
class SelectedHosts {
public:
    /// Counts the holders that `review` would act on. Without such a term in `filter`, it counts none.
    SelectedHosts(const LockFilter& filter, const ReleaseReview& review);

    /// For the preview: names the hosts if there are several; else empty. Translated.
    [[nodiscard]] QString warning() const;
    /// For an action that nobody confirms. Errors: Usage if there are several hosts.
    [[nodiscard]] Status checkUnattended() const;

private:
    [[nodiscard]] QString namesText() const;

    /// From a host's name in lower case to the value of a `holder:=` term that selects it.
    QMap<QString, QString> m_patterns;
    QString m_typed; // the value of the first term
};

} // namespace lockscope
