// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/waitfigure.h"

#include "base/measuredtext.h"

#include <array>

namespace lockscope {

QString waitFigureText(WaitFigure kind, double value, WaitBound bound)
{
    static constexpr std::array<QStringView, 3> signs { u"", u"\u2248 ", u"\u2265 " };
    const QString figure = kind == WaitFigure::Time ? measuredLengthText(qRound64(value))
        : kind == WaitFigure::MeanCount             ? QString::number(value, 'f', 1)
                                                    : QString::number(qRound64(value));
    return signs[size_t(bound)].toString() + figure;
}

QLatin1StringView waitBoundName(WaitBound bound)
{
    static constexpr std::array names { "exact", "about", "at_least" };
    return QLatin1StringView(names[size_t(bound)]);
}

} // namespace lockscope
