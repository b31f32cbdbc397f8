// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/keyfield.h"

#include "base/config/typedbytes.h"
#include "base/files/textfile.h"
#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"

#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QSignalBlocker>
#include <QStringListModel>
#include <QTimer>

#include <utility>

namespace lockscope {

namespace {

constexpr std::chrono::milliseconds typingPause { 200 };

} // namespace

KeyField::KeyField(Deployment* deployment, QWidget* parent)
    : QWidget(parent)
    , m_deployment(deployment)
    , m_edit(new QLineEdit(this))
    , m_note(new QLabel(this))
    , m_typing(new QTimer(this))
{
    m_edit->setAccessibleName(tr("Key"));
    m_edit->setPlaceholderText(tr("for example lock:maintenance"));
    makeNote(m_note);
    m_note->setAccessibleName(tr("How the key was interpreted"));
    m_note->hide();
    m_typing->setSingleShot(true);
    m_typing->setInterval(typingPause);
    setFocusProxy(m_edit);
    addParts(flushLayout<QVBoxLayout>(this), { m_edit, m_note });
    connect(m_edit, &QLineEdit::textChanged, this, [this] {
        readText();
        Q_EMIT edited();
    });
    connect(m_typing, &QTimer::timeout, this, [this] { look(0); });
}

void KeyField::completeWith(const std::function<QByteArrayList(const QByteArray& part)>& find)
{
    auto* names = new QStringListModel(this);
    auto* completer = new QCompleter(names, this);
    completer->setFilterMode(Qt::MatchContains);
    m_edit->setCompleter(completer);
    connect(m_edit, &QLineEdit::textEdited, this, [names, find](const QString& text) {
        QStringList shown;
        for (const QByteArrayList keys = find(text.toUtf8()); const QByteArray& key : keys)
            shown += displayText(key);
        shown.removeAll(text); // a list with nothing to add would swallow Enter
        names->setStringList(shown);
    });
}

void KeyField::setKey(const QByteArray& key)
{
    const QSignalBlocker quiet(m_edit);
    m_edit->setText(displayText(key));
    m_edit->selectAll(); // typing replaces the suggestion
    m_typing->stop();
    ++m_question;
    m_typed = m_edit->text().toUtf8();
    settle(key, noteOf(key));
    Q_EMIT edited();
}

void KeyField::setDatabase(qint32 database)
{
    if (std::exchange(m_database, database) != database && m_edit->isModified())
        readText();
}

bool KeyField::isEmpty() const { return m_edit->text().isEmpty(); }

void KeyField::find(const std::function<void(const std::optional<QByteArray>&)>& then)
{
    if (m_isSettled)
        return then(m_key);
    m_then = then;
    if (m_typing->isActive()) {
        m_typing->stop();
        look(0);
    }
}

void KeyField::readText()
{
    m_typed = m_edit->text().toUtf8();
    m_readings = readingsOf(m_typed);
    m_isSettled = false;
    m_then = {};
    ++m_question;
    m_typing->stop();
    if (m_readings.size() == 1 && !isShortened(m_typed))
        settle(m_typed, typedDoubt(m_typed));
    else
        m_typing->start();
}

void KeyField::look(qsizetype reading)
{
    if (!m_deployment || reading == m_readings.size()) {
        if (isShortened(m_typed) && m_deployment)
            return lookForShortened();
        const bool isWritten = m_typed.contains('\\') || m_typed.contains('"');
        return settle(m_typed,
            isWritten ? tr("No matching key exists. The text is used exactly as typed.") : typedDoubt(m_typed));
    }
    const QByteArray& key = m_readings[reading];
    onFinished(m_deployment->inspect({ key, { m_database, {} } }), this,
        [this, question = m_question, reading, key](const Result<LockInspection>& seen) {
            if (question != m_question)
                return;
            if (!seen)
                settle(m_typed, tr("The key could not be looked up. Its name will be used exactly as typed."));
            else if (seen->exists)
                settle(key, noteOf(key));
            else
                look(reading + 1);
        });
}

void KeyField::lookForShortened()
{
    onFinished(
        m_deployment->completeSnapshot(), this, [this, question = m_question](const Result<LockSnapshot>& snapshot) {
            if (question != m_question)
                return;
            if (!snapshot)
                return settle(m_typed, tr("The key could not be looked up. Its name will be used exactly as typed."));
            QByteArrayList keys;
            for (const LockRecord& lock : snapshot->locks) {
                if (isShortenedFrom(m_typed, lock.key) && !keys.contains(lock.key))
                    keys += lock.key;
            }
            if (keys.size() > 1)
                settle(std::nullopt,
                    tr("%Ln locks match this truncated name. Type the full key.", nullptr, int(keys.size())));
            else if (keys.size() == 1)
                settle(keys.first(), noteOf(keys.first()));
            else if (isShortKey(m_typed))
                settle(std::nullopt, tr("No lock has this short form. If the lock is free, type its whole key."));
            else
                settle(m_typed, tr("No lock matches this truncated name. The name will be used exactly as typed."));
        });
}

void KeyField::settle(const std::optional<QByteArray>& key, const QString& note)
{
    m_isSettled = true;
    m_key = key;
    m_note->setText(note);
    m_note->setVisible(!note.isEmpty());
    if (const auto then = std::exchange(m_then, {}))
        then(m_key);
}

QString KeyField::noteOf(const QByteArray& key) const
{
    if (key == m_typed)
        return {};
    const QString shown = displayText(key);
    return shown.toUtf8() == m_typed
        ? tr("An existing key has this display name (%Ln bytes).", nullptr, int(key.size()))
        : tr("Interpreted as %1").arg(shown);
}

} // namespace lockscope
