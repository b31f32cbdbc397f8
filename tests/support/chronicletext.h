// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosis/lockchronicle.h"
#include "reports/diagnosis/pagereport.h"

namespace lockscope {

/// All that a chronicle says, as an export has it.
inline QByteArray chronicleText(const LockChronicle& chronicle)
{
    return pageReportText({ .cause = { chronicle.sentence, chronicle.fix }, .sections = { storySection(chronicle) } })
        .toUtf8();
}

} // namespace lockscope
