// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/kubefields.h"

#include "common/widgets/labels.h"

#include <QComboBox>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>

namespace lockscope {

KubeFields::KubeFields(QWidget* parent)
    : QWidget(parent)
    , m_secret(new QLineEdit(this))
    , m_note(new QLabel(this))
{
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    const std::array names { "kubeContext", "kubeNamespace", "kubeTarget" };
    const std::array titles { tr("Context:"), tr("Namespace:"), tr("Target:"), tr("Secret:") };
    const std::array examples { tr("default: current"), QString(), tr("svc/NAME or a pod") };
    const auto place = [this, grid, &titles](size_t index, QWidget* field) {
        auto* label = new QLabel(titles[index], this);
        label->setBuddy(field);
        grid->addWidget(label, int(index) / 2, int(index) % 2 * 2);
        grid->addWidget(field, int(index) / 2, int(index) % 2 * 2 + 1);
    };
    for (size_t i = 0; i < m_lists.size(); ++i) {
        auto* box = m_lists[i].box = new QComboBox(this);
        box->setObjectName(QLatin1StringView(names[i]));
        box->setEditable(true);
        box->setInsertPolicy(QComboBox::NoInsert);
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->lineEdit()->setPlaceholderText(examples[i]);
        box->installEventFilter(this);
        connect(box, &QComboBox::editTextChanged, this, &KubeFields::changed);
        place(i, box);
    }
    m_secret->setObjectName(QStringLiteral("kubeSecret"));
    m_secret->setPlaceholderText(tr("Password Secret: NAME[:KEY]"));
    connect(m_secret, &QLineEdit::textEdited, this, &KubeFields::changed);
    place(m_lists.size(), m_secret);
    makeParagraph(m_note);
    m_note->setForegroundRole(QPalette::PlaceholderText);
    m_note->hide();
    grid->addWidget(m_note, 2, 0, 1, 4);
    grid->setColumnStretch(1, 1);
    grid->setColumnStretch(3, 1);
}

void KubeFields::setSpec(const ConnectionSpec& spec)
{
    const QSignalBlocker blocker(this);
    const std::optional<KubeTarget> target = kubeTargetOf(spec.endpoint());
    const std::array texts { target ? target->context : QString(), target ? target->space : QString(),
        target ? target->resource() : QString() };
    for (size_t i = 0; i < m_lists.size(); ++i)
        m_lists[i].box->setEditText(texts[i]);
    m_secret->setText(spec.kubeSecret);
}

QString KubeFields::textOf(KubeChoice what) const { return m_lists[size_t(what)].box->currentText().trimmed(); }

QString KubeFields::target() const
{
    const QString place = textOf(KubeChoice::Namespace) + u'/' + textOf(KubeChoice::Target);
    if (place.size() == 1)
        return {};
    return textOf(KubeChoice::Context).isEmpty() ? place : QString(textOf(KubeChoice::Context) + u'/' + place);
}

QString KubeFields::secret() const { return target().isEmpty() ? QString() : m_secret->text().trimmed(); }

bool KubeFields::eventFilter(QObject* watched, QEvent* event)
{
    // Tabbing past the fields must not contact a cluster, or start a login.
    const bool isClicked
        = event->type() == QEvent::FocusIn && static_cast<QFocusEvent*>(event)->reason() == Qt::MouseFocusReason;
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    const bool isTyped = key == Qt::Key_Down || key == Qt::Key_F4 || (key > Qt::Key_Space && key < Qt::Key_Escape);
    for (size_t i = 0; i < m_lists.size() && (isClicked || isTyped); ++i) {
        if (watched != m_lists[i].box)
            continue;
        if (isClicked && m_lists[i].hasFailed)
            m_lists[i].listedFor.reset();
        proposeContext();
        fill(KubeChoice(i));
    }
    return QWidget::eventFilter(watched, event);
}

/// A connection that is saved with its context does not move when the user switches contexts.
void KubeFields::proposeContext()
{
    if (!textOf(KubeChoice::Context).isEmpty() || std::exchange(m_isContextProposed, true))
        return;
    listKubeChoices(KubeChoice::CurrentContext, {}, this, [this](const Result<QStringList>& current) {
        if (current && textOf(KubeChoice::Context).isEmpty())
            m_lists[size_t(KubeChoice::Context)].box->setEditText(current->value(0));
    });
}

void KubeFields::fill(KubeChoice what)
{
    KubeTarget place;
    place.context = what == KubeChoice::Context ? QString() : textOf(KubeChoice::Context);
    place.space = what == KubeChoice::Target ? textOf(KubeChoice::Namespace) : QString();
    List& list = m_lists[size_t(what)];
    if (std::exchange(list.listedFor, place) == place)
        return;
    list.request = std::make_unique<QObject>();
    listKubeChoices(what, place, list.request.get(), [this, &list](const Result<QStringList>& names) {
        // A user who may not list namespaces can still type one.
        m_note->setText(names ? QString() : names.error().detail);
        m_note->setVisible(!names);
        // After a failure, a click tries again, but typing does not.
        list.hasFailed = !names;
        const QSignalBlocker blocker(list.box);
        const QString typed = list.box->currentText();
        list.box->clear();
        list.box->addItems(names.value_or(QStringList()));
        list.box->setCurrentIndex(list.box->findText(typed));
        if (list.box->currentText() != typed)
            list.box->setEditText(typed);
        if (typed.isEmpty() && list.box->hasFocus())
            list.box->showPopup();
    });
}

} // namespace lockscope

#include "moc_kubefields.cpp"
