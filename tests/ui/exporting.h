// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/widgets/messagestrip.h"
#include "support/savetrials.h"

namespace lockscope {

/// What a strip says of a file that was to be written.
inline Status saidBy(const MessageStrip& strip)
{
    return strip.tone() == Tone::Positive ? Status()
                                          : fail(ErrorKind::Storage, strip.text() + QLatin1Char(' ') + strip.detail());
}

/// For VERIFY_SAVES_SAFELY: exportTo() of a page that tells its result in this strip.
template <typename Page> Saving exporting(Page& page, const MessageStrip& strip)
{
    return [&page, &strip](const QString& path) {
        page.exportTo(path);
        return saidBy(strip);
    };
}

} // namespace lockscope
