// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/announcer.h"

#include "base/config/conftext.h"
#include "base/config/inifile.h"
#include "base/logging.h"
#include "base/text/processname.h"
#include "base/text/truthword.h"
#include "errors/errortext.h"
#include "operations/model/operationtext.h"
#include "operations/model/safetysettings.h"

#include <QFileInfo>
#include <QSysInfo>

namespace lockscope {

namespace {

/// A reason that was published cannot be taken back, so a setting that cannot be understood means "no".
bool mayAnnounce()
{
    const QString file = SafetySettings::standardFile();
    if (!QFileInfo::exists(file))
        return true;
    const Result<IniFile> ini = readIniFile(file);
    if (!ini)
        return false;
    const IniFile& settings = *ini;
    for (const IniFile::UnreadableLine& unreadable : settings.unreadableLines()) {
        if (!unreadable.mentions(u"announce-actions"))
            continue;
        qCWarning(logDeployment).noquote() << OperationText::tr(
            "%1:%2: expected announce-actions=yes or announce-actions=no. The action was not announced.")
                                                  .arg(file, QString::number(unreadable.line));
        return false;
    }

    for (const IniFile::Entry& entry : settings.entries()) {
        // As for the safety limit, the section and the spelling of the name do not matter.
        if (entry.name.section(u'/', -1).toLower().replace(u'_', u'-') != u"announce-actions")
            continue;
        const std::optional<bool> isOn = truthOf(QString::fromUtf8(withoutQuotes(withoutComment(entry.value))));
        if (!isOn)
            qCWarning(logDeployment).noquote()
                << OperationText::tr("%1:%2: announce-actions must be yes or no. The action was not announced.")
                       .arg(file, QString::number(entry.line));
        if (isOn != true)
            return false;
    }
    return true;
}

void logUnannounced(const Error& error) { qCDebug(logDeployment).noquote() << "not announced:" << errorMessage(error); }

void publishAnnouncement(LockTarget& target, const QByteArray& message, LockRouter::Handler<void> done)
{
    struct Round {
        qsizetype awaited = 0;
        LockRouter::Handler<void> done;
    };
    const QList<Connection*>& masters = target.masters();
    const auto round = std::make_shared<Round>(Round { masters.size(), std::move(done) });
    for (Connection* master : masters) {
        master->send({ "PUBLISH", announcementChannel, message }, [round](const Result<ReplyView>& reply) {
            if (!reply)
                logUnannounced(reply.error());
            // The router would try again after some errors.
            if (--round->awaited == 0)
                round->done(Status());
        });
    }
}

} // namespace

void announce(LockRouter& router, const LockLocation& place, Announcement announcement)
{
    if (announcement.locks.isEmpty() || !mayAnnounce())
        return;
    announcement.user = accountName();
    announcement.host = QSysInfo::machineHostName();
    for (const QByteArrayList messages = announcementMessages(announcement); const QByteArray& message : messages) {
        const LockRouter::Act<void> publish = [message](LockTarget& target, LockRouter::Handler<void> done) {
            publishAnnouncement(target, message, std::move(done));
        };
        router.perform<void>(router.routeTo(announcement.locks.first().key, place), publish, [](const Status& sent) {
            if (!sent)
                logUnannounced(sent.error());
        });
    }
}

} // namespace lockscope
