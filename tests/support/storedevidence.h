// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/evidencejson.h"

namespace lockscope {

/// The contents of the evidence file with these entries.
inline QByteArray storedEvidence(const LedgerEntries& entries, const EvidenceMoment& now)
{
    QByteArray text;
    writeEvidenceJson(entries, now, [&text](const QByteArray& piece) { text += piece; });
    return text;
}

} // namespace lockscope
