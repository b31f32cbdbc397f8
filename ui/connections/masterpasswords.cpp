// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/masterpasswords.h"

#include "common/widgets/formrow.h"
#include "connections/dialogspacing.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>

#include <algorithm>

namespace lockscope {

MasterPasswords::MasterPasswords(QWidget* parent)
    : QWidget(parent)
    , m_own(new QCheckBox(tr("Each master has its own password"), this))
    , m_form(new QFormLayout(this))
{
    m_form->setContentsMargins(0, 0, 0, 0);
    m_form->setSpacing(roomBetween);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_form->addRow(m_own);
    m_own->setToolTip(tr("To use a different username for a master, put it in that master's URI."));
    connect(m_own, &QCheckBox::toggled, this, [this](bool own) {
        showRows();
        Q_EMIT toggled(own);
    });
}

void MasterPasswords::setMasters(const QList<ConnectionSpec>& masters)
{
    m_masters = masters;
    while (m_fields.size() > masters.size())
        m_form->removeRow(m_fields.takeLast());
    while (m_fields.size() < masters.size()) {
        auto* field = new QLineEdit(this);
        field->setEchoMode(QLineEdit::Password);
        m_fields.append(field);
        m_form->addRow(QStringLiteral("-"), field);
    }
    for (qsizetype i = 0; i < masters.size(); ++i) {
        QString name = masters.at(i).endpoint().text();
        m_fields.at(i)->setAccessibleName(tr("Password for %1").arg(name));
        // A label takes & for a mnemonic.
        qobject_cast<QLabel*>(m_form->labelForField(m_fields.at(i)))
            ->setText(name.replace(QLatin1Char('&'), QStringLiteral("&&")));
    }
    showRows();
}

void MasterPasswords::setPasswords(const Secret& passwords)
{
    for (qsizetype i = 0; i < m_fields.size(); ++i)
        m_fields.at(i)->setText(QString::fromUtf8(passwordOfMaster(passwords, m_masters.at(i)).reveal()));
    m_own->setChecked(hasOwnPasswords(passwords));
}

void MasterPasswords::clear()
{
    for (QLineEdit* field : std::as_const(m_fields))
        field->clear();
}

bool MasterPasswords::areOwn() const { return areSeveral() && m_own->isChecked(); }

Secret MasterPasswords::passwords() const
{
    QList<ConnectionSpec> masters = m_masters;
    for (qsizetype i = 0; i < masters.size(); ++i)
        masters[i].password = Secret(m_fields.at(i)->text().toUtf8());
    return joinPasswords(masters);
}

void MasterPasswords::showRows()
{
    for (QLineEdit* field : std::as_const(m_fields))
        showFormRow(m_form, field, areOwn());
}

Secret joinPasswords(const QList<ConnectionSpec>& masters)
{
    const Secret first = masters.isEmpty() ? Secret() : masters.first().password;
    const auto isShared = [&first](const ConnectionSpec& master) { return master.password == first; };
    if (std::all_of(masters.begin(), masters.end(), isShared))
        return first;
    QByteArray lines;
    for (const ConnectionSpec& master : masters)
        lines += '\n' + master.endpoint().text().toUtf8() + '\t' + master.password.reveal();
    return Secret(lines);
}

// A line feed in front: nobody's password begins so.
bool hasOwnPasswords(const Secret& secret) { return secret.reveal().startsWith('\n'); }

Secret passwordOfMaster(const Secret& secret, const ConnectionSpec& master)
{
    if (!hasOwnPasswords(secret))
        return secret;
    const QByteArray name = master.endpoint().text().toUtf8() + '\t';
    const QByteArrayList lines = secret.reveal().split('\n');
    const auto line
        = std::find_if(lines.begin(), lines.end(), [&name](const QByteArray& each) { return each.startsWith(name); });
    return line == lines.end() ? Secret() : Secret(line->sliced(name.size()));
}

Secret completePasswords(QList<ConnectionSpec> masters, const Secret& typed, const Secret& kept)
{
    for (ConnectionSpec& master : masters) {
        master.password = passwordOfMaster(typed, master);
        if (master.password.isEmpty())
            master.password = passwordOfMaster(kept, master);
    }
    return joinPasswords(masters);
}

} // namespace lockscope

#include "moc_masterpasswords.cpp"
