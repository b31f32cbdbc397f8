// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyfaults.h"

#include "common/widgets/messagestrip.h"
#include "families/familyfilewatcher.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr qsizetype mostFaults = 3;

struct FamilyFaults {
    Q_DECLARE_TR_FUNCTIONS(lockscope::FamilyFaults)
};

void showFaults(const FamilyFileWatcher& file, MessageStrip& strip)
{
    QStringList faults = file.faultTexts() + file.doubtTexts();
    if (faults.isEmpty()) {
        strip.clear();
        return;
    }
    const qsizetype more = faults.size() - mostFaults;
    faults = faults.mid(0, mostFaults);
    if (more > 0)
        faults += FamilyFaults::tr("and %Ln more", nullptr, int(more));
    strip.showMessage(Tone::Warning,
        file.isGood() ? FamilyFaults::tr("Your families file is active, but has warnings.")
            : file.families() > 0
            ? FamilyFaults::tr("Your families file has errors. The previous declarations remain active.")
            : FamilyFaults::tr("Your families file has errors and was not loaded."),
        faults.join(QLatin1Char('\n')));
}

} // namespace

void followFamilyFaults(const FamilyFileWatcher& file, MessageStrip& strip)
{
    QObject::connect(&file, &FamilyFileWatcher::loaded, &strip, [&file, &strip] { showFaults(file, strip); });
    showFaults(file, strip);
}

} // namespace lockscope
