<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US">
<context>
    <name>csis::editor::FindBar</name>
    <message numerus="yes">
        <source>of %n</source>
        <translation>
            <numerusform>of %n</numerusform>
            <numerusform>of %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n match(es)</source>
        <translation>
            <numerusform>%n match</numerusform>
            <numerusform>%n matches</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replaced</source>
        <translation>
            <numerusform>%n replaced</numerusform>
            <numerusform>%n replaced</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n lines</source>
        <translation>
            <numerusform>There are %n lines</numerusform>
            <numerusform>There are %n lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::editor::YamlEditor</name>
    <message numerus="yes">
        <source>… %n line(s)</source>
        <translation>
            <numerusform>… %n line</numerusform>
            <numerusform>… %n lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Fix all %n of this kind</source>
        <translation>
            <numerusform>Fix all %n of this kind</numerusform>
            <numerusform>Fix all %n of this kind</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::forms::FieldEditor</name>
    <message numerus="yes">
        <source>%n entries</source>
        <translation>
            <numerusform>%n entries</numerusform>
            <numerusform>%n entries</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::log::LogPanel</name>
    <message numerus="yes">
        <source>%n line(s)</source>
        <translation>
            <numerusform>%n line</numerusform>
            <numerusform>%n lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) found</source>
        <translation>
            <numerusform>%n line found</numerusform>
            <numerusform>%n lines found</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::outline::OutlineModel</name>
    <message numerus="yes">
        <source>%1, %n entries</source>
        <translation>
            <numerusform>%1, %n entries</numerusform>
            <numerusform>%1, %n entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n warning</numerusform>
            <numerusform>%n warnings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n change(s)</source>
        <translation>
            <numerusform>%n change</numerusform>
            <numerusform>%n changes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::overview::SwitchStep</name>
    <message numerus="yes">
        <source>Fix the %n error(s) in the project.</source>
        <translation>
            <numerusform>Fix the %n error in the project.</numerusform>
            <numerusform>Fix the %n errors in the project.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::preview::PreviewModel</name>
    <message numerus="yes">
        <source>… %n line(s)</source>
        <translation>
            <numerusform>… %n line</numerusform>
            <numerusform>… %n lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::preview::PreviewView</name>
    <message numerus="yes">
        <source>%n file(s)</source>
        <translation>
            <numerusform>%n file</numerusform>
            <numerusform>%n files</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::problems::ProblemModel</name>
    <message numerus="yes">
        <source>%1, %n problem(s)</source>
        <translation>
            <numerusform>%1, %n problem</numerusform>
            <numerusform>%1, %n problems</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::problems::ProblemView</name>
    <message numerus="yes">
        <source>Fix all %n of this kind</source>
        <translation>
            <numerusform>Fix the one of this kind</numerusform>
            <numerusform>Fix all %n of this kind</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n warning</numerusform>
            <numerusform>%n warnings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n note(s)</source>
        <translation>
            <numerusform>%n note</numerusform>
            <numerusform>%n notes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::rules</name>
    <message numerus="yes">
        <source>Fix all %n of this kind</source>
        <translation>
            <numerusform>Fix the one of this kind</numerusform>
            <numerusform>Fix all %n of this kind</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::run::HistoryView</name>
    <message numerus="yes">
        <source>%n run(s)</source>
        <translation>
            <numerusform>%n run</numerusform>
            <numerusform>%n runs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::run::RunName</name>
    <message numerus="yes">
        <source>%n item(s)</source>
        <translation>
            <numerusform>%n item</numerusform>
            <numerusform>%n items</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::settings::KeyboardPage</name>
    <message numerus="yes">
        <source>Actions with conflicting shortcuts: %n. These shortcuts do nothing.</source>
        <translation>
            <numerusform>Actions with conflicting shortcuts: %n. These shortcuts do nothing.</numerusform>
            <numerusform>Actions with conflicting shortcuts: %n. These shortcuts do nothing.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::settings::SettingsWindow</name>
    <message numerus="yes">
        <source>%n provider(s) in %1</source>
        <translation>
            <numerusform>%n provider in %1</numerusform>
            <numerusform>%n providers in %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::ApplyHistoryWindow</name>
    <message numerus="yes">
        <source>The changes of %n more run(s) are unknown.</source>
        <translation>
            <numerusform>The changes of %n more run are unknown.</numerusform>
            <numerusform>The changes of %n more runs are unknown.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::AttentionSource</name>
    <message numerus="yes">
        <source>The Overview has %n more problem(s).</source>
        <translation>
            <numerusform>The Overview has %n more problem.</numerusform>
            <numerusform>The Overview has %n more problems.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::BilledCommands</name>
    <message numerus="yes">
        <source>… and %n more</source>
        <translation>
            <numerusform>… and %n more</numerusform>
            <numerusform>… and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %n snapshot(s)</source>
        <translation>
            <numerusform>Delete %n snapshot</numerusform>
            <numerusform>Delete %n snapshots</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %n AMI(s)</source>
        <translation>
            <numerusform>Delete %n AMI</numerusform>
            <numerusform>Delete %n AMIs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::EditPage</name>
    <message numerus="yes">
        <source>%n file(s)</source>
        <translation>
            <numerusform>%n file</numerusform>
            <numerusform>%n files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Replaced in %1: %n place(s).</source>
        <translation>
            <numerusform>Replaced in %1: %n place.</numerusform>
            <numerusform>Replaced in %1: %n places.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::EditSheet</name>
    <message numerus="yes">
        <source>%n place(s)</source>
        <translation>
            <numerusform>%n place</numerusform>
            <numerusform>%n places</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n file(s)</source>
        <translation>
            <numerusform>%n file</numerusform>
            <numerusform>%n files</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::EffectView</name>
    <message numerus="yes">
        <source>… and %n more</source>
        <translation>
            <numerusform>… and %n more</numerusform>
            <numerusform>… and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Fix %n error(s) before you run.</source>
        <translation>
            <numerusform>Fix %n error before you run.</numerusform>
            <numerusform>Fix %n errors before you run.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The run configuration leaves out %n change(s).</source>
        <translation>
            <numerusform>The run configuration leaves out %n change.</numerusform>
            <numerusform>The run configuration leaves out %n changes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::FindView</name>
    <message numerus="yes">
        <source>more than %n place(s)</source>
        <translation>
            <numerusform>more than %n place</numerusform>
            <numerusform>more than %n places</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n place(s)</source>
        <translation>
            <numerusform>%n place</numerusform>
            <numerusform>%n places</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::FoundBar</name>
    <message numerus="yes">
        <source>%n provider(s) in %1</source>
        <translation>
            <numerusform>%n provider in %1</numerusform>
            <numerusform>%n providers in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n module(s) in %1</source>
        <translation>
            <numerusform>%n module in %1</numerusform>
            <numerusform>%n modules in %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::HclPanel</name>
    <message numerus="yes">
        <source>It affects %n root module(s): %1</source>
        <translation>
            <numerusform>It affects %n root module: %1</numerusform>
            <numerusform>It affects %n root modules: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::ItemOperations</name>
    <message numerus="yes">
        <source> and %n more</source>
        <translation>
            <numerusform> and %n more</numerusform>
            <numerusform> and %n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>References in %n place(s) are kept and become errors, because removing them would select the default.</source>
        <translation>
            <numerusform>References in %n place are kept and become errors, because removing them would select the default.</numerusform>
            <numerusform>References in %n places are kept and become errors, because removing them would select the default.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n place(s) refer to it: %1.</source>
        <translation>
            <numerusform>%n place refers to it: %1.</numerusform>
            <numerusform>%n places refer to it: %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>It is the default in %n place(s), which lose it. First make another entry the default, or name one there.</source>
        <translation>
            <numerusform>It is the default in %n place, which loses it. First make another entry the default, or name one there.</numerusform>
            <numerusform>It is the default in %n places, which lose it. First make another entry the default, or name one there.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::MainToolBar</name>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n warning</numerusform>
            <numerusform>%n warnings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n note(s)</source>
        <translation>
            <numerusform>%n note</numerusform>
            <numerusform>%n notes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::MergeDialog</name>
    <message numerus="yes">
        <source>Choose a version for %n conflict(s). All other changes of both sides are kept.</source>
        <translation>
            <numerusform>Choose a version for %n conflict. All other changes of both sides are kept.</numerusform>
            <numerusform>Choose a version for %n conflicts. All other changes of both sides are kept.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::MessageArea</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::PlaceList</name>
    <message numerus="yes">
        <source>%1 · %n place(s)</source>
        <translation>
            <numerusform>%1 · %n place</numerusform>
            <numerusform>%1 · %n places</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::ReferencesView</name>
    <message numerus="yes">
        <source>%n place(s) refer to %1</source>
        <translation>
            <numerusform>%n place refers to %1</numerusform>
            <numerusform>%n places refer to %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::ResourceDetails</name>
    <message numerus="yes">
        <source>%n row(s) selected</source>
        <translation>
            <numerusform>%n row selected</numerusform>
            <numerusform>%n rows selected</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::ResourceModel</name>
    <message numerus="yes">
        <source>Also billed: %n resource(s), up to %1</source>
        <translation>
            <numerusform>Also billed: %n resource, up to %1</numerusform>
            <numerusform>Also billed: %n resources, up to %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Also billed: %n resource(s), %1</source>
        <translation>
            <numerusform>Also billed: %n resource, %1</numerusform>
            <numerusform>Also billed: %n resources, %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::RootPanel</name>
    <message numerus="yes">
        <source>%n file(s) changed</source>
        <translation>
            <numerusform>%n file changed</numerusform>
            <numerusform>%n files changed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::RunsPage</name>
    <message numerus="yes">
        <source>&amp;Review %n change(s)</source>
        <translation>
            <numerusform>&amp;Review %n change</numerusform>
            <numerusform>&amp;Review %n changes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::StateView</name>
    <message numerus="yes">
        <source> and %n more</source>
        <translation>
            <numerusform> and %n more</numerusform>
            <numerusform> and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::StatusLine</name>
    <message numerus="yes">
        <source>%n change(s) to get</source>
        <translation>
            <numerusform>%n change to get</numerusform>
            <numerusform>%n changes to get</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::UserListSheet</name>
    <message numerus="yes">
        <source>add %n user(s)</source>
        <translation>
            <numerusform>add %n user</numerusform>
            <numerusform>add %n users</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n more note(s) like these.</source>
        <translation>
            <numerusform>There is %n more note like these.</numerusform>
            <numerusform>There are %n more notes like these.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n more problem(s).</source>
        <translation>
            <numerusform>There is %n more problem.</numerusform>
            <numerusform>There are %n more problems.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>update %n user(s)</source>
        <translation>
            <numerusform>update %n user</numerusform>
            <numerusform>update %n users</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>remove %n user(s)</source>
        <translation>
            <numerusform>remove %n user</numerusform>
            <numerusform>remove %n users</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::Workspace</name>
    <message numerus="yes">
        <source>Edited %n file(s). One Undo reverts them all.</source>
        <translation>
            <numerusform>Edited %n file. One Undo reverts it.</numerusform>
            <numerusform>Edited %n files. One Undo reverts them all.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::studio::SharingController</name>
    <message numerus="yes">
        <source>Got %n change(s).</source>
        <translation>
            <numerusform>Got %n change.</numerusform>
            <numerusform>Got %n changes.</numerusform>
        </translation>
    </message>
</context>
</TS>
