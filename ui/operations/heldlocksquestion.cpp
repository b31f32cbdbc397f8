// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/heldlocksquestion.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/sentacts.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype listedLocks = 5;
constexpr int questionKeyLimit = 60;
constexpr int questionWidth = 460;

QLabel* keyList(const QList<QByteArray>& keys, QWidget* parent)
{
    QStringList lines;
    for (const QByteArray& key : keys.first(std::min(keys.size(), listedLocks)))
        lines += displayText(key, questionKeyLimit);
    if (keys.size() > listedLocks)
        lines += HeldLocksQuestion::tr("and %Ln more", nullptr, int(keys.size() - listedLocks));
    auto* list = new QLabel(lines.join(QLatin1Char('\n')), parent);
    list->setTextFormat(Qt::PlainText);
    list->setIndent(12);
    return list;
}

/// One at a time in a window.
template <typename Question, typename Make>
void ask(const Make& make, QWidget* window, const std::function<void()>& goOn)
{
    auto* question = window->findChild<Question*>();
    if (!question || !question->isVisible()) {
        question = deletedOnClose(make());
        // From the event loop: whatever goes on may end this window.
        QObject::connect(question, &QDialog::accepted, window, goOn, Qt::QueuedConnection);
        question->open();
    }
    question->raise();
    question->activateWindow();
}

} // namespace

HeldLocksQuestion::HeldLocksQuestion(HeldLocks* locks, QWidget* parent)
    : QDialog(parent)
    , m_locks(locks)
    , m_release(new QPushButton(tr("&Release and continue"), this))
    , m_keep(new QPushButton(tr("&Keep until they expire"), this))
    , m_cancel(new QPushButton(tr("&Cancel"), this))
    , m_message(new MessageStrip(this))
{
    build();
    connect(m_release, &QPushButton::clicked, this, &HeldLocksQuestion::releaseAll);
    connect(m_keep, &QPushButton::clicked, this, &QDialog::accept);
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_locks, &HeldLocks::allReleased, this, [this](bool isDone) {
        if (isDone)
            return accept();
        m_release->setEnabled(true);
        m_message->showMessage(Tone::Danger, tr("Some locks could not be released."),
            tr("Try again, or keep the locks until they expire."));
    });
}

void HeldLocksQuestion::build()
{
    setWindowTitle(tr("You still hold locks"));
    QList<QByteArray> keys;
    Milliseconds longest { 0 };
    for (const HeldLock& lock : m_locks->locks()) {
        if (lock.state != HoldState::Held)
            continue;
        keys += lock.grant.key;
        const auto left
            = std::chrono::duration_cast<Milliseconds>(lock.grant.validUntil - SystemClock::instance().now());
        longest = std::max(longest, left);
    }
    auto* title = new QLabel(tr("You still hold %Ln locks:", nullptr, int(keys.size())), this);
    QLabel* explanation = textLabel(tr("If you release the locks, other clients can acquire them immediately. If you "
                                       "keep them, they are no longer renewed and will expire within %1.")
                                        .arg(durationText(longest)),
        this);
    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(m_release, QDialogButtonBox::AcceptRole);
    buttons->addButton(m_keep, QDialogButtonBox::DestructiveRole);
    buttons->addButton(m_cancel, QDialogButtonBox::RejectRole);
    // Whoever just presses Enter goes nowhere.
    m_cancel->setDefault(true);
    for (QPushButton* button : { m_release, m_keep })
        button->setAutoDefault(false);
    addParts(new QVBoxLayout(this), { title, keyList(keys, this), explanation, m_message, buttons });
    setMinimumWidth(questionWidth);
}

void HeldLocksQuestion::releaseAll()
{
    m_release->setEnabled(false);
    m_message->clear();
    m_locks->releaseAll();
}

SentActsQuestion::SentActsQuestion(const SentActs& acts, QWidget* parent)
    : QDialog(parent)
{
    setWindowTitle(tr("Waiting for replies"));
    const QList<QByteArray> keys = acts.keys();
    auto* title = new QLabel(tr("Actions on %Ln locks are still in progress:", nullptr, int(keys.size())), this);
    QLabel* explanation = textLabel(tr("If you continue now, you will not see the results."), this);
    auto* goOn = new QPushButton(tr("C&ontinue anyway"), this);
    auto* wait = new QPushButton(tr("&Wait for the reply"), this);
    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(goOn, QDialogButtonBox::DestructiveRole);
    buttons->addButton(wait, QDialogButtonBox::RejectRole);
    wait->setDefault(true);
    goOn->setAutoDefault(false);
    addParts(new QVBoxLayout(this), { title, keyList(keys, this), explanation, buttons });
    setMinimumWidth(questionWidth);
    connect(goOn, &QPushButton::clicked, this, &QDialog::accept);
    connect(wait, &QPushButton::clicked, this, &QDialog::reject);
    connect(&acts, &SentActs::changed, this, [this, &acts] {
        if (acts.keys().isEmpty())
            reject();
    });
}

bool mayLeave(const HeldLocks& locks) { return locks.heldCount() == 0 && locks.sentActs().keys().isEmpty(); }

void afterHeldLocks(HeldLocks& locks, QWidget* window, std::function<void()> goOn)
{
    const auto askForLocks = [&locks, window, goOn = std::move(goOn)] {
        if (locks.heldCount() == 0)
            return goOn();
        ask<HeldLocksQuestion>([&locks, window] { return new HeldLocksQuestion(&locks, window); }, window, goOn);
    };
    if (locks.sentActs().keys().isEmpty())
        return askForLocks();
    ask<SentActsQuestion>(
        [&locks, window] { return new SentActsQuestion(locks.sentActs(), window); }, window, askForLocks);
}

} // namespace lockscope
