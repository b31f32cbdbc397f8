// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familiesdialog.h"

#include "base/async/singleshot.h"
#include "base/files/savefile.h"
#include "base/text/bytetext.h"
#include "common/style/buttonroles.h"
#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "families/declarationeditor.h"
#include "families/declared/declaredfamily.h"
#include "families/familyfilewatcher.h"
#include "families/familypreview.h"
#include "families/familyregistry.h"

#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QShortcut>
#include <QSplitter>
#include <QTabWidget>
#include <QTreeWidget>

namespace lockscope {

namespace {

constexpr auto checkDelay = 250ms;
constexpr int mostFaultRows = 3;
constexpr int faultIconSize = 14;
constexpr int lineRole = Qt::UserRole + 1;

enum FamilyFileColumn { FamilyNameColumn, FromColumn, LibrariesColumn };

/// Facts are Markdown in one line each: only their code marks are used.
QString plainFact(const char* text) { return displayText(text).remove(QLatin1Char('`')); }

} // namespace

FamiliesDialog::FamiliesDialog(FamilyFileWatcher& file, const Session& session, QWidget* parent)
    : QDialog(parent)
    , m_file(file)
    , m_tabs(new QTabWidget(this))
    , m_search(new QLineEdit(this))
    , m_list(new QTreeWidget(this))
    , m_facts(new QLabel(this))
    , m_message(new MessageStrip(this))
    , m_path(new QLabel(this))
    , m_editor(new DeclarationEditor(this))
    , m_faults(new QListWidget(this))
    , m_preview(new FamilyPreview(session, this))
    , m_save(new QPushButton(tr("&Save"), this))
    , m_revert(new QPushButton(tr("&Revert"), this))
    , m_close(new QPushButton(tr("&Close"), this))
{
    build();
    setUpSingleShot(m_checkSoon, checkDelay, this, &FamiliesDialog::check);
    connect(m_editor, &QPlainTextEdit::textChanged, this, [this] {
        m_checkSoon.start();
        m_askedToClose = false;
        updateButtons();
    });
    connect(m_editor->document(), &QTextDocument::modificationChanged, this, &FamiliesDialog::updateButtons);
    connect(m_search, &QLineEdit::textChanged, this, &FamiliesDialog::filterList);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &FamiliesDialog::showFacts);
    connect(m_list, &QTreeWidget::itemActivated, this, [this](const QTreeWidgetItem* item) {
        const int line = item->data(FamilyNameColumn, lineRole).toInt();
        if (line == 0)
            return;
        m_tabs->setCurrentIndex(1);
        m_editor->goToLine(line);
    });
    connect(m_faults, &QListWidget::itemActivated, this,
        [this](const QListWidgetItem* item) { m_editor->goToLine(item->data(lineRole).toInt()); });
    connect(m_faults, &QListWidget::itemClicked, m_faults, &QListWidget::itemActivated);
    connect(m_save, &QPushButton::clicked, this, &FamiliesDialog::save);
    connect(m_revert, &QPushButton::clicked, this, &FamiliesDialog::revert);
    connect(m_close, &QPushButton::clicked, this, &FamiliesDialog::reject);
    connect(new QShortcut(QKeySequence::Save, this), &QShortcut::activated, m_save, &QPushButton::click);
    connect(&m_file, &FamilyFileWatcher::loaded, this, &FamiliesDialog::onFileLoaded);
    connect(&m_file, &FamilyFileWatcher::installed, this, &FamiliesDialog::fillList);
    fillList();
    readFile();
}

void FamiliesDialog::build()
{
    setWindowTitle(tr("Lock libraries"));
    resize(fitToScreen(*this, { 980, 700 }));
    m_tabs->addTab(buildList(), tr("&All libraries"));
    m_tabs->addTab(buildEditor(), tr("&Your declarations"));
    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(m_save, QDialogButtonBox::ActionRole);
    markPrimary(m_save);
    buttons->addButton(m_revert, QDialogButtonBox::ActionRole);
    buttons->addButton(m_close, QDialogButtonBox::RejectRole);
    for (QPushButton* button : { m_save, m_revert, m_close })
        button->setAutoDefault(false); // Enter belongs to the editor
    addParts(new QVBoxLayout(this), { m_message, { m_tabs, 1 }, buttons });
}

QWidget* FamiliesDialog::buildList()
{
    auto* page = new QWidget(this);
    m_search->setPlaceholderText(tr("Search by library, family name or key"));
    addClearButton(m_search);
    m_search->setAccessibleName(m_search->placeholderText());
    setUpList(m_list, tr("All libraries"), { tr("Family"), tr("Source"), tr("Libraries") });
    m_list->header()->setStretchLastSection(true);
    m_list->header()->setSectionResizeMode(FamilyNameColumn, QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(FromColumn, QHeaderView::ResizeToContents);
    markShortenedColumns(m_list, { LibrariesColumn });
    makeParagraph(m_facts);
    m_facts->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_facts->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_facts->setMinimumHeight(fontMetrics().lineSpacing() * 8);
    addParts(new QVBoxLayout(page), { m_search, { m_list, 1 }, m_facts });
    return page;
}

QWidget* FamiliesDialog::buildEditor()
{
    auto* page = new QWidget(this);
    m_path->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_path->setTextFormat(Qt::PlainText);
    m_faults->setAccessibleName(tr("Errors"));
    m_faults->setIconSize({ faultIconSize, faultIconSize });
    m_faults->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto* writing = new QWidget(page);
    addParts(flushLayout<QVBoxLayout>(writing), { m_path, { m_editor, 1 }, m_faults });
    auto* splitter = new QSplitter(Qt::Vertical, page);
    splitter->addWidget(writing);
    splitter->addWidget(m_preview);
    splitter->setStretchFactor(0, 3);
    splitter->setStretchFactor(1, 2);
    splitter->setChildrenCollapsible(false);
    (new QVBoxLayout(page))->addWidget(splitter);
    return page;
}

void FamiliesDialog::fillList()
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const QString before = m_list->currentItem() ? m_list->currentItem()->text(FamilyNameColumn) : QString();
    m_list->clear();
    QList<QByteArray> names = registry.names();
    // The operator's own come first, then the others by name.
    std::stable_sort(names.begin(), names.end(), [&](const QByteArray& one, const QByteArray& other) {
        const bool isOwn = registry.declared(registry.byName(one));
        const bool otherIsOwn = registry.declared(registry.byName(other));
        return isOwn != otherIsOwn ? isOwn : one < other;
    });
    for (const QByteArray& name : std::as_const(names)) {
        const FamilyId id = registry.byName(name);
        const DeclaredFamily* declared = registry.declared(id);
        auto* item = new QTreeWidgetItem(m_list);
        item->setText(FamilyNameColumn, QString::fromLatin1(name));
        item->setText(FromColumn,
            declared ? m_file.name() + QLatin1Char(':') + QString::number(declared->declaration().line)
                     : tr("built in"));
        item->setData(FamilyNameColumn, lineRole, declared ? declared->declaration().line : 0);
        item->setText(LibrariesColumn, plainFact(registry.family(id).facts().libraries));
        item->setToolTip(LibrariesColumn, plainTip(item->text(LibrariesColumn)));
        if (item->text(FamilyNameColumn) == before)
            m_list->setCurrentItem(item);
    }
    if (!m_list->currentItem() && m_list->topLevelItemCount() > 0)
        m_list->setCurrentItem(m_list->topLevelItem(0));
    filterList();
}

void FamiliesDialog::filterList()
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const QString wanted = m_search->text().trimmed();
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        QTreeWidgetItem* item = m_list->topLevelItem(row);
        const FamilyId id = registry.byName(item->text(FamilyNameColumn).toLatin1());
        const QString all = item->text(FamilyNameColumn) + QLatin1Char('\n') + item->text(LibrariesColumn)
            + QLatin1Char('\n') + (id == FamilyId::None ? QString() : plainFact(registry.family(id).facts().keys));
        item->setHidden(!all.contains(wanted, Qt::CaseInsensitive));
    }
}

void FamiliesDialog::showFacts()
{
    const QTreeWidgetItem* item = m_list->currentItem();
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const FamilyId id = item ? registry.byName(item->text(FamilyNameColumn).toLatin1()) : FamilyId::None;
    if (id == FamilyId::None)
        return m_facts->clear();
    const LockFamily& family = registry.family(id);
    const FamilyFacts facts = family.facts();
    QStringList lines;
    const auto add = [&lines](const QString& title, const QString& text) {
        if (!text.isEmpty())
            lines += title + QStringLiteral(": ") + text;
    };
    add(tr("Keys"), plainFact(facts.keys));
    add(tr("Token"), plainFact(facts.token));
    add(tr("Lease and renewal"), plainFact(facts.renewal));
    add(tr("Force-release"), QCoreApplication::translate("lockscope::Recipes", family.releaseRecipe().explanation));
    add(tr("Effect on the holder"), plainFact(facts.afterwards));
    m_facts->setText(lines.join(QLatin1Char('\n')));
}

void FamiliesDialog::readFile()
{
    m_path->setText(m_file.path());
    const Result<std::optional<QByteArray>> text = readFamilyFile(m_file.path());
    m_changedOutside = false;
    if (!text) {
        m_message->showError(text.error());
        m_editor->setReadOnly(true);
        return;
    }
    m_editor->setReadOnly(false);
    m_isTemplate = !text->has_value();
    const QByteArray bytes = m_isTemplate ? familyFileTemplate() : **text;
    if (!isUtf8(bytes)) {
        // What cannot be shown as it is must not be saved as something else.
        m_message->showMessage(Tone::Warning, tr("This file is not valid UTF-8 and cannot be edited here."));
        m_editor->setReadOnly(true);
    } else if (m_isTemplate) {
        m_message->showMessage(Tone::Info, tr("There is no families file yet."),
            tr("The file will be created when you save. The example rules have no effect until you uncomment them."));
    } else {
        m_message->clear();
    }
    m_editor->setPlainText(QString::fromUtf8(bytes));
    m_editor->document()->setModified(false);
    check();
}

void FamiliesDialog::check()
{
    m_checkSoon.stop();
    const FamilyFileContents contents = parseFamilyFile(m_editor->toPlainText().toUtf8(), m_file.name());
    m_editor->setFaults(contents.faults);
    m_faults->clear();
    const auto add = [this](const FamilyFileFault& fault, const QString& icon) {
        auto* item
            = new QListWidgetItem(themedIcon(icon), tr("Line %1: %2").arg(fault.line).arg(fault.message), m_faults);
        item->setData(lineRole, fault.line);
        item->setToolTip(plainTip(item->text()));
    };
    for (const FamilyFileFault& fault : contents.faults)
        add(fault, QStringLiteral("danger"));
    for (const FamilyFileFault& doubt : contents.doubts)
        add(doubt, QStringLiteral("warning"));
    const int rows = std::min(m_faults->count(), mostFaultRows);
    m_faults->setVisible(rows > 0);
    if (rows > 0)
        m_faults->setFixedHeight(rows * m_faults->sizeHintForRow(0) + 2 * m_faults->frameWidth());
    std::shared_ptr<const FamilyRegistry> registry;
    if (contents.faults.isEmpty()) {
        if (auto made = FamilyRegistry::instance().withDeclared(contents.families, contents.owners, contents.groups))
            registry = *made;
        else
            m_message->showError(made.error());
    }
    m_preview->setRegistry(std::move(registry));
    updateButtons();
}

void FamiliesDialog::save()
{
    check();
    if (!m_save->isEnabled())
        return;
    const QByteArray text = m_editor->toPlainText().toUtf8();
    Status saved = makeFolderOf(m_file.path());
    if (saved)
        saved = saveFile(m_file.path(), text);
    if (!saved)
        return m_message->showError(saved.error());
    m_editor->document()->setModified(false);
    m_isTemplate = false;
    m_changedOutside = false;
    m_file.load();
    if (m_file.isGood())
        m_message->showMessage(
            Tone::Positive, tr("Saved. %Ln custom families are active.", nullptr, int(m_file.families())));
    else if (m_file.error())
        m_message->showError(*m_file.error());
    updateButtons();
}

void FamiliesDialog::revert()
{
    m_askedToClose = false;
    readFile();
}

void FamiliesDialog::onFileLoaded()
{
    const Result<std::optional<QByteArray>> text = readFamilyFile(m_file.path());
    const bool isSame = text && text->value_or(QByteArray()) == m_editor->toPlainText().toUtf8();
    if (isSame || (m_isTemplate && text && !text->has_value()))
        return;
    if (!m_editor->document()->isModified())
        return readFile();
    m_changedOutside = true;
    m_message->showMessage(Tone::Warning, tr("The file was changed by another program."),
        tr("Click Save to overwrite the external changes, or Revert to load them."));
    updateButtons();
}

void FamiliesDialog::updateButtons()
{
    const bool modified = m_editor->document()->isModified();
    const bool faulty = !m_editor->faults().isEmpty();
    m_save->setEnabled((modified || m_isTemplate) && !faulty && !m_editor->isReadOnly());
    m_save->setToolTip(faulty ? tr("Fix the errors first: a file with errors cannot be loaded")
                              : tr("Save and apply the file (%1)")
                                    .arg(QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText)));
    m_revert->setEnabled(modified || m_changedOutside);
}

void FamiliesDialog::reject()
{
    if (m_editor->document()->isModified() && !m_askedToClose) {
        m_askedToClose = true;
        m_tabs->setCurrentIndex(1);
        m_message->showMessage(Tone::Warning, tr("You have unsaved changes."),
            tr("Click Save to keep your changes, or close the dialog again to discard them."));
        return;
    }
    QDialog::reject();
}

} // namespace lockscope

#include "moc_familiesdialog.cpp"
