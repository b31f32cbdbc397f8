// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"

namespace lockscope {

struct ProblemReport;

/// A self-contained UTF-8 page without scripts or external resources. `further`: see traceToText().
/// `cause` is plain text that comes first, such as the answer of the page that is exported; it may be empty.
[[nodiscard]] QByteArray traceToHtml(
    const TraceReport& report, const ProblemReport& further, const QString& cause = {});
/// The same for a trace without a scan.
[[nodiscard]] QByteArray traceToHtml(const TraceReport& report);

/// One element with escaped text. `attributes` is markup that begins with a space.
[[nodiscard]] QString htmlElement(const char* tag, const QString& text, const QString& attributes = {});
/// A page in the style of the trace report. `body` is markup. `keys` get their short form, and any other long random
/// text is shortened, except in the names of `servers`.
[[nodiscard]] QByteArray htmlReportPage(
    const QString& title, const QString& body, const QByteArrayList& keys = {}, const QStringList& servers = {});
/// The keys that the texts about these problems and groups can name.
[[nodiscard]] QByteArrayList reportedKeysOf(const ProblemReport& report);

} // namespace lockscope
