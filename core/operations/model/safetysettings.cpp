// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/model/safetysettings.h"

#include "base/config/conftext.h"
#include "base/config/inifile.h"
#include "base/platform/hostsystem.h"
#include "base/text/closestword.h"
#include "errors/errortext.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace lockscope {

namespace {

/// Carries tr() for the texts of this file that people read.
struct SafetyText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::SafetySettings)
};

/// `Maximum_Locks_Per_Act` and `safety.maximum-locks-per-act` are the same name.
QString keyOfLimit(const QString& name)
{
    return name.section(u'/', -1).section(u'.', -1).toLower().replace(u'_', u'-');
}

/// Nothing: it is no limit.
std::optional<int> limitOf(QByteArrayView written)
{
    bool isNumber = false;
    const int limit = withoutQuotes(withoutComment(written)).trimmed().toByteArray().toInt(&isNumber);
    return isNumber && limit >= 1 ? std::optional(limit) : std::nullopt;
}

} // namespace

QString SafetySettings::standardFile() { return configFolder() + QStringLiteral("/lockscope.ini"); }

SafetySettings SafetySettings::read(const QString& file)
{
    static const QStringList names { QStringLiteral("maximum-locks-per-act") };
    SafetySettings safety;
    const QString path = file.isEmpty() ? standardFile() : file;
    if (!QFileInfo::exists(path))
        return safety;
    const Result<IniFile> ini = readIniFile(path);
    if (!ini)
        safety.faults += errorMessage(ini.error());
    std::optional<int> limit;
    const IniFile settings = ini.value_or(IniFile());
    for (const IniFile::Entry& entry : settings.entries()) {
        const QString key = keyOfLimit(entry.name);
        const bool isLimit = key == names.first();
        const std::optional<int> said = isLimit ? limitOf(entry.value) : std::nullopt;
        if (said)
            limit = std::min(limit.value_or(*said), *said);
        else if (isLimit)
            safety.faults += SafetyText::tr("%1:%2: maximum-locks-per-act must be a number, 1 or greater")
                                 .arg(path, QString::number(entry.line));
        else if (entry.name.startsWith(QLatin1StringView("safety/"), Qt::CaseInsensitive)
            || key.contains(u"locks-per-act") || closestWord(names, QStringView(key)) != names.end())
            safety.faults += SafetyText::tr("%1:%2: unknown limit '%3' (expected maximum-locks-per-act)")
                                 .arg(path, QString::number(entry.line), key.left(40));
    }

    for (const IniFile::UnreadableLine& unreadable : settings.unreadableLines()) {
        if (unreadable.section.compare(u"safety", Qt::CaseInsensitive) == 0 || unreadable.mentions(names.first()))
            safety.faults += SafetyText::tr("%1:%2: expected a line such as maximum-locks-per-act=5")
                                 .arg(path, QString::number(unreadable.line));
    }

    safety.maximumLocksPerAct = safety.faults.isEmpty() ? limit.value_or(safety.maximumLocksPerAct) : 1;
    safety.isLimitSet = limit || !safety.faults.isEmpty();
    return safety;
}

} // namespace lockscope
