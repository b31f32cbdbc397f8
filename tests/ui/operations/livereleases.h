// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditlog.h"
#include "common/widgets/bytesview.h"
#include "deployment/livedeployment.h"
#include "operations/forcereleasecontroller.h"
#include "operations/typedconfirmation.h"
#include "support/await.h"
#include "support/blockingclient.h"
#include "support/testsupport.h"
#include "ui/onscreen.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace lockscope {

inline constexpr int releasePatience = 60'000;

/// A token like `render-3:4121:RANDOM`.
inline QByteArray processToken(const QByteArray& process, int lock)
{
    return process + ':' + QCryptographicHash::hash(QByteArray::number(lock), QCryptographicHash::Md5).toHex();
}

/// Whether the dialog shows that all locks have been read. In a large batch, it refreshes later than its review.
inline bool showsAllReads(const ForceReleaseDialog& dialog)
{
    return dialog.review().allLooked() && !visibleText(dialog).contains(u"Reading the locks");
}

/// The release dialog over a real deployment, without the rest of the window.
struct LiveReleases {
    explicit LiveReleases(
        const ConnectionSpec& spec, Environment environment = Environment::Unspecified, bool watchesLocks = true)
    {
        qputenv("XDG_CONFIG_HOME", QFile::encodeName(folder.path())); // no safety limit is set
        DeploymentOptions options;
        options.specs = { spec };
        options.environment = environment;
        options.watchLocks = watchesLocks;
        options.auditFile = auditFile();
        deployment = std::move(*LiveDeployment::create(options));
        deployment->start();
        session.setDeployment(deployment.get());
        WatchStatus status;
        status.link = LinkState::Ready;
        status.completeness.complete = true;
        session.setStatus(status);
        if (environment == Environment::Production)
            std::ignore = await(deployment->arm({ QStringLiteral("incident"), std::chrono::minutes(10) }));
        window.show();
    }
    ~LiveReleases()
    {
        delete controller->dialog();
        session.setDeployment(nullptr);
    }
    Q_DISABLE_COPY_MOVE(LiveReleases)

    [[nodiscard]] QString auditFile() const { return folder.filePath(QStringLiteral("audit.sqlite")); }
    [[nodiscard]] QList<AuditEntry> audited() const { return *AuditLog(auditFile()).entries({}); }
    [[nodiscard]] ForceReleaseDialog& dialog() const { return *controller->dialog(); }
    [[nodiscard]] const ReleaseReview& review() const { return dialog().review(); }
    [[nodiscard]] QLineEdit* reason() const { return dialog().findChild<QLineEdit*>(); }
    [[nodiscard]] QLineEdit* code() const { return dialog().findChild<TypedConfirmation*>(); }
    [[nodiscard]] bool canRelease() const { return buttonIn(dialog(), QStringLiteral("Force-release"))->isEnabled(); }

    /// False if the locks were not read in time.
    [[nodiscard]] bool open(const QList<LockRecord>& locks) const
    {
        delete controller->dialog();
        controller->open(locks);
        reason()->setText(QStringLiteral("crashed"));
        return QTest::qWaitFor([this] { return showsAllReads(dialog()); }, releasePatience);
    }
    void confirm(const QString& typed = {}) const
    {
        code()->setText(typed);
        QTest::keyClick(reason(), Qt::Key_Return, Qt::ControlModifier);
    }
    [[nodiscard]] bool waitForResults() const
    {
        return QTest::qWaitFor([this] { return review().finished(); }, releasePatience);
    }

    /// What is on screen in labels, fields and buttons. Numbers count as words, and separators do not.
    [[nodiscard]] QStringList words() const
    {
        QString text = visibleText(dialog());
        for (const QWidget* widget : dialog().findChildren<QWidget*>()) {
            if (const auto* button = qobject_cast<const QAbstractButton*>(widget); button && button->isVisible())
                text += u' ' + button->text();
            if (const auto* bytes = qobject_cast<const BytesView*>(widget); bytes && bytes->isVisible())
                text += u' ' + bytes->toPlainText();
        }
        return text.simplified().split(u' ').filter(QRegularExpression(QStringLiteral("\\w")));
    }

    QTemporaryDir folder;
    std::unique_ptr<Deployment> deployment;
    Session session;
    QWidget window;
    ForceReleaseController* controller = new ForceReleaseController(session, &window);
};

} // namespace lockscope
