// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/measuredtext.h"

#include "base/durationtext.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace lockscope {

namespace {

struct MeasuredText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::DurationText)
};

} // namespace

QString measuredLengthText(qint64 ms)
{
    return ms < 1000 ? MeasuredText::tr("%1 ms").arg(ms) : durationText(Milliseconds(ms < 60'000 ? ms + 50 : ms));
}

QString measuredRateText(double perSecond)
{
    if (perSecond <= 0 || perSecond >= 0.1)
        return MeasuredText::tr("%1/s").arg(measuredNumberText(perSecond));
    return perSecond * 60 >= 0.1 ? MeasuredText::tr("%1/min").arg(measuredNumberText(perSecond * 60))
                                 : MeasuredText::tr("%1/h").arg(measuredNumberText(std::max(perSecond * 3600, 0.1)));
}

QString measuredNumberText(double number)
{
    return QLocale().toString(number, 'f', number > 0 && number < 9.95 ? 1 : 0);
}

} // namespace lockscope
