// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/forms/controls.h"

#include "core/live/awstables.h"
#include "core/model/timezones.h"
#include "core/rules/keyreader.h"
#include "core/rules/publickeys.h"
#include "core/schema/scalars.h"
#include "core/schema/shorthand.h"
#include "widgets/forms/scripteditor.h"
#include "widgets/look/icons.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QTimeZone>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace csis::forms {
namespace {

// Validation accepts the zones of its own tables, whatever this computer has installed.
bool isAcceptedZone(const QByteArray &id)
{
    return model::isKnownTimeZone(QString::fromLatin1(id));
}

Suggestions suggestionsFrom(const QStringList &values)
{
    auto list = std::make_shared<QList<Suggestion>>();
    for (const QString &value : values)
        list->append({value});
    return list;
}

QStringList timeZones()
{
    QStringList zones;
    for (const QByteArray &id : QTimeZone::availableTimeZoneIds()) {
        if (id == "UTC" || (id.contains('/') && isAcceptedZone(id)))
            zones.append(QString::fromLatin1(id));
    }
    return zones;
}

QStringList halfHours()
{
    QStringList times;
    for (int minute = 0; minute < 24 * 60; minute += 30)
        times.append(QTime(minute / 60, minute % 60).toString(u"HH:mm"_s));
    return times;
}

} // namespace

FeatureSwitch::FeatureSwitch(const schema::Field &field, QWidget *parent)
    : FieldEditor(field, parent), m_box(new QCheckBox(this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_box);
    connect(m_box, &QCheckBox::clicked, this, [this](bool on) {
        commitTyping(this);
        Q_EMIT intent(m_field.form.control == schema::Control::Backup ? backupIntent(on)
                                                                      : scheduleIntent(on));
    });
}

Intent FeatureSwitch::backupIntent(bool on) const
{
    Intent made = make(Intent::Action::Set, on ? u"true"_s : u"false"_s, setText());
    made.plain = true;
    if (m_hasSettings) {
        made.path.append({m_field.name, -1});
        made.key = u"enabled"_s;
    }
    return made;
}

Intent FeatureSwitch::scheduleIntent(bool on) const
{
    if (!on)
        return make(Intent::Action::Remove, {}, setText());
    const QByteArray zone = QTimeZone::systemTimeZoneId();
    return make(Intent::Action::SetYaml,
                uR"({start: "08:00", stop: "19:00", days: [mon, tue, wed, thu, fri], time_zone: %1})"_s.arg(
                    isAcceptedZone(zone) ? QString::fromLatin1(zone) : u"UTC"_s),
                setText());
}

void FeatureSwitch::show(const yaml::Node &value, const EditorContext &context)
{
    m_context = context;
    const yaml::Node mapping = schema::longForm(m_field, value);
    m_hasSettings = value.isMapping() || (mapping.isMapping() && !mapping.entry(u"enabled"));
    const bool on = schema::booleanWord(context.effective)
                        .value_or(mapping.isMapping() &&
                                  schema::booleanWord(mapping.find(u"enabled").text()).value_or(true));
    m_box->setChecked(on);
    m_box->setText(on ? tr("On") : tr("Off"));
    m_box->setEnabled(!context.readOnly && (value.isMapping() || isEditable(value)));
}

QWidget *FeatureSwitch::focusTarget()
{
    return m_box;
}

bool FeatureSwitch::isOn() const
{
    return m_box->isChecked();
}

WeekdaysEditor::WeekdaysEditor(const schema::Field &field, QWidget *parent) : FieldEditor(field, parent)
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(1);
    for (int day = 1; day <= field.choices.size(); ++day) {
        auto *button = m_days.emplaceBack(new QToolButton(this));
        button->setText(QLocale().dayName(day, QLocale::ShortFormat).left(2));
        button->setAccessibleName(QLocale().dayName(day));
        button->setToolTip(button->accessibleName());
        button->setCheckable(true);
        button->setFixedWidth(fontMetrics().horizontalAdvance(u"Mo"_s) + look::spaceSmall);
        layout->addWidget(button);
        connect(button, &QToolButton::clicked, this, [this, button] { toggle(button); });
    }
    layout->addStretch(1);
}

void WeekdaysEditor::toggle(QToolButton *clicked)
{
    QStringList days;
    for (qsizetype i = 0; i < m_days.size(); ++i) {
        if (m_days[i]->isChecked())
            days.append(m_field.choices[i]);
    }
    if (days.isEmpty()) // an empty list would mean every day
        clicked->setChecked(true);
    else
        Q_EMIT intent(make(Intent::Action::SetYaml, u'[' + days.join(u", "_s) + u']', setText()));
}

void WeekdaysEditor::show(const yaml::Node &value, const EditorContext &context)
{
    m_context = context;
    QStringList days;
    for (const yaml::Node &day : yaml::asList(schema::longForm(m_field, value)))
        days.append(day.text());
    if (days.isEmpty())
        days = context.effective.split(u", "_s, Qt::SkipEmptyParts);
    for (qsizetype i = 0; i < m_days.size(); ++i) {
        m_days[i]->setChecked(days.isEmpty() || days.contains(m_field.choices[i]));
        m_days[i]->setEnabled(!context.readOnly);
    }
}

QWidget *WeekdaysEditor::focusTarget()
{
    return m_days.first();
}

PublicKeysEditor::PublicKeysEditor(const schema::Field &field, QWidget *parent)
    : ListEditor(field, parent), m_fromFile(toolButton(u"folder"_s, tr("Add from a file…"), this)),
      m_note(new QLabel(this))
{
    m_fromFile->setText(m_fromFile->toolTip());
    m_fromFile->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_note->setTextFormat(Qt::PlainText);
    m_note->setWordWrap(true);
    auto *column = static_cast<QVBoxLayout *>(layout());
    column->addWidget(m_fromFile, 0, Qt::AlignLeft);
    column->addWidget(m_note);
    connect(m_fromFile, &QToolButton::clicked, this, [this] {
        m_context.chooseKey(this, [this](const QString &text) {
            for (const QString &key : rules::readPublicKeys(text).value_or(QStringList()))
                Q_EMIT intent(make(Intent::Action::Append, key, addText()));
        });
    });
}

void PublicKeysEditor::show(const yaml::Node &value, const EditorContext &context)
{
    ListEditor::show(value, context);
    m_fromFile->setVisible(context.chooseKey && !context.readOnly);
    const QList<yaml::Node> keys = yaml::asList(value);
    constexpr qsizetype shownLength = 30;
    QStringList fingerprints;
    m_keys.clear();
    for (const yaml::Node &key : keys) {
        m_keys.append(key.text());
        if (const QString described = rules::describePublicKey(key.text()); !described.isEmpty())
            fingerprints.append(described.left(shownLength) + u'…');
    }
    showNote(keys.isEmpty() ? tr("Without a key, this user cannot log in.") : fingerprints.join(u'\n'),
             keys.isEmpty());
}

QString PublicKeysEditor::accept(QLineEdit *line, const QString &text)
{
    if (text.isEmpty() || line->isReadOnly() || m_keys.contains(text))
        return {};
    line->setModified(false);
    const Result<QString> key = rules::cleanPublicKey(text);
    if (!key)
        showNote(key.error().message, true);
    return key.value_or(QString());
}

void PublicKeysEditor::showNote(const QString &text, bool isWarning)
{
    QPalette colors;
    colors.setColor(QPalette::WindowText,
                    look::Look::instance().colour(isWarning ? look::Role::Warning : look::Role::Muted));
    m_note->setPalette(colors);
    m_note->setText(text);
    m_note->setVisible(!text.isEmpty());
}

FieldEditor *makeControl(const schema::Field &field, QWidget *parent)
{
    using enum schema::Control;
    switch (field.form.control) {
    case Backup:
    case Schedule:
        return new FeatureSwitch(field, parent);
    case Weekdays:
        return new WeekdaysEditor(field, parent);
    case PublicKeys:
        return new PublicKeysEditor(field, parent);
    case Script:
        return new ScriptEditor(field, parent);
    case Words:
    case Plain:
    case Switched:
    case TimeOfDay:
    case TimeZone:
    case Date:
        break;
    }
    return nullptr;
}

Suggestions suggestionsOf(const schema::Field &field)
{
    if (field.form.control == schema::Control::TimeZone) {
        static const Suggestions zones = suggestionsFrom(timeZones());
        return zones;
    }
    if (field.name == "region"_L1) {
        static const Suggestions regions = suggestionsFrom(live::knownRegions());
        return regions;
    }
    if (field.form.control == schema::Control::TimeOfDay)
        return suggestionsFrom(halfHours());
    const QStringList values =
        field.form.suggestions + (field.type == schema::FieldType::Text ? field.choices : QStringList());
    return values.isEmpty() ? nullptr : suggestionsFrom(values);
}

} // namespace csis::forms

#include "moc_controls.cpp"
