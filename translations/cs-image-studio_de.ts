<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de_DE">
<context>
    <name>AppliedState</name>
    <message>
        <source>the state cannot be read as JSON (at byte %1: %2)</source>
        <translation>der Zustand kann nicht als JSON gelesen werden (bei Byte %1: %2)</translation>
    </message>
    <message>
        <source>the state has format %1; only format %2 is supported</source>
        <translation>der Zustand hat das Format %1; unterstützt wird nur Format %2</translation>
    </message>
    <message>
        <source>the state is encrypted</source>
        <translation>der Zustand ist verschlüsselt</translation>
    </message>
    <message>
        <source>the resources of the state are not a list</source>
        <translation>die Ressourcen des Zustands sind keine Liste</translation>
    </message>
</context>
<context>
    <name>AtomicFile</name>
    <message>
        <source>%1 was not saved: the disk is full</source>
        <translation>%1 wurde nicht gespeichert: die Platte ist voll</translation>
    </message>
    <message>
        <source>%1 was not saved: %2</source>
        <translation>%1 wurde nicht gespeichert: %2</translation>
    </message>
    <message>
        <source>%1 is a link to a file that does not exist</source>
        <translation>%1 ist eine Verknüpfung zu einer Datei, die es nicht gibt</translation>
    </message>
    <message>
        <source>%1 is a link to %2, outside of %3: edit that file itself</source>
        <translation>%1 ist eine Verknüpfung zu %2, außerhalb von %3: bearbeiten Sie jene Datei selbst</translation>
    </message>
    <message>
        <source>%1 is a folder</source>
        <translation>%1 ist ein Ordner</translation>
    </message>
    <message>
        <source>%1 was not saved: the file is read-only</source>
        <translation>%1 wurde nicht gespeichert: die Datei ist schreibgeschützt</translation>
    </message>
    <message>
        <source>%1 was removed by another program since it was read</source>
        <translation>%1 wurde seit dem Lesen von einem anderen Programm entfernt</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>%1 ist nicht lesbar: %2</translation>
    </message>
    <message>
        <source>%1 was changed by another program since it was read</source>
        <translation>%1 wurde seit dem Lesen von einem anderen Programm geändert</translation>
    </message>
    <message>
        <source>%1 was not saved: permission denied</source>
        <translation>%1 wurde nicht gespeichert: keine Berechtigung</translation>
    </message>
    <message>
        <source>%1 is a symbolic link loop</source>
        <translation>%1 ist eine Schleife symbolischer Links</translation>
    </message>
    <message>
        <source>%1 was created by another program in the meantime</source>
        <translation>%1 wurde inzwischen von einem anderen Programm erstellt</translation>
    </message>
</context>
<context>
    <name>MetaRead</name>
    <message>
        <source>meta-state file %1 cannot be read: %2; restore it from the last commit</source>
        <translation>Meta-Zustandsdatei %1 ist nicht lesbar: %2; stellen Sie sie aus dem letzten Commit wieder her</translation>
    </message>
    <message>
        <source>meta-state file %1: version must be a whole number; restore it from the last commit</source>
        <translation>Meta-Zustandsdatei %1: version muss eine ganze Zahl sein; stellen Sie die Datei aus dem letzten Commit wieder her</translation>
    </message>
    <message>
        <source>meta-state file %1 has version %2, but this program supports version %3; upgrade cs-image-system (the file was not changed)</source>
        <translation>Meta-Zustandsdatei %1 hat Version %2, dieses Programm unterstützt aber Version %3; aktualisieren Sie cs-image-system (die Datei wurde nicht geändert)</translation>
    </message>
    <message>
        <source>meta-state file %1: %2 %3; restore it from the last commit</source>
        <translation>Meta-Zustandsdatei %1: %2 %3; stellen Sie sie aus dem letzten Commit wieder her</translation>
    </message>
    <message>
        <source>meta-state file %1 has a merge conflict; take either side (`git checkout --theirs meta-state`), then run `%2`</source>
        <translation>Die Meta-Zustandsdatei %1 hat einen Merge-Konflikt; übernehmen Sie eine Seite (`git checkout --theirs meta-state`) und führen Sie dann `%2` aus</translation>
    </message>
</context>
<context>
    <name>MetaShape</name>
    <message>
        <source>a mapping</source>
        <translation>eine Zuordnung</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>eine Liste</translation>
    </message>
    <message>
        <source>a text</source>
        <translation>ein Text</translation>
    </message>
    <message>
        <source>a whole number</source>
        <translation>eine ganze Zahl</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>wahr oder falsch</translation>
    </message>
    <message>
        <source>must be %1, not %2</source>
        <translation>muss %1 sein, nicht %2</translation>
    </message>
    <message>
        <source>is required</source>
        <translation>ist erforderlich</translation>
    </message>
</context>
<context>
    <name>StateClient</name>
    <message>
        <source>The server rejected the request: %1.</source>
        <translation>Der Server hat die Anfrage abgelehnt: %1.</translation>
    </message>
    <message>
        <source>The user name or password is incorrect.</source>
        <translation>Benutzername oder Passwort ist falsch.</translation>
    </message>
    <message>
        <source>The server&apos;s access rules do not allow this user to do that.</source>
        <translation>Die Zugriffsregeln des Servers erlauben das diesem Benutzer nicht.</translation>
    </message>
    <message>
        <source>The server has nothing at this address. Check the address and the server&apos;s version.</source>
        <translation>Unter dieser Adresse wurde nichts gefunden. Prüfen Sie die Adresse und die Serverversion.</translation>
    </message>
    <message>
        <source>The state is locked by %1.</source>
        <translation>Der Zustand ist von %1 gesperrt.</translation>
    </message>
    <message>
        <source>The server returned HTTP status %1. See its log for the cause.</source>
        <translation>Der Server meldet HTTP-Status %1. Die Ursache steht in seinem Protokoll.</translation>
    </message>
    <message>
        <source>The address must start with https:// or http://.</source>
        <translation>Die Adresse muss mit https:// oder http:// beginnen.</translation>
    </message>
    <message>
        <source>The response is not from csis-state-server. Check the address.</source>
        <translation>Die Antwort stammt nicht von csis-state-server. Prüfen Sie die Adresse.</translation>
    </message>
</context>
<context>
    <name>StateMove</name>
    <message>
        <source>the migration record cannot be read; run `state-migration begin` again</source>
        <translation>der Migrationseintrag ist nicht lesbar; führen Sie `state-migration begin` erneut aus</translation>
    </message>
</context>
<context>
    <name>YamlEdits</name>
    <message>
        <source>there is no &apos;%1&apos; in this file</source>
        <translation>in dieser Datei gibt es kein „%1“</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is written in a form that only the text editor can change</source>
        <translation>„%1“ ist so geschrieben, dass nur der Texteditor es ändern kann</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is taken over by &apos;%2&apos; from another place: change it there, or in the text editor</source>
        <translation>„%1“ wird durch „%2“ von anderer Stelle übernommen: ändern Sie es dort oder im Texteditor</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is reused through &apos;*%2&apos;: only the text editor can change it</source>
        <translation>„%1“ wird über „*%2“ wiederverwendet und lässt sich nur im Texteditor ändern</translation>
    </message>
</context>
<context>
    <name>YamlReader</name>
    <message>
        <source>%1 holds several documents; one file is one document: move what follows &apos;---&apos; to a file of its own</source>
        <translation>%1 enthält mehrere Dokumente; eine Datei ist ein Dokument: verschieben Sie, was auf „---“ folgt, in eine eigene Datei</translation>
    </message>
    <message>
        <source>this file</source>
        <translation>diese Datei</translation>
    </message>
    <message>
        <source>the tag &apos;%1&apos; is not known: remove it, or put the value in quotes</source>
        <translation>das Tag „%1“ ist unbekannt: entfernen Sie es oder setzen Sie den Wert in Anführungszeichen</translation>
    </message>
    <message>
        <source>values are nested more than %1 deep</source>
        <translation>Werte sind tiefer als %1 geschachtelt</translation>
    </message>
    <message>
        <source>a key must be one word or text, not a list or mapping</source>
        <translation>ein Schlüssel muss ein Wort oder Text sein, keine Liste oder Zuordnung</translation>
    </message>
    <message>
        <source>first written here</source>
        <translation>zuerst hier geschrieben</translation>
    </message>
    <message>
        <source>Remove this one</source>
        <translation>Diesen entfernen</translation>
    </message>
    <message>
        <source>&apos;&lt;&lt;&apos; takes a mapping or a list of mappings</source>
        <translation>„&lt;&lt;“ nimmt eine Zuordnung oder eine Liste von Zuordnungen</translation>
    </message>
    <message>
        <source>this quote closes only at line %1 and takes in what looks like other keys: close it where its text ends</source>
        <translation>dieses Anführungszeichen schließt erst in Zeile %1 und umfasst, was wie andere Schlüssel aussieht: schließen Sie es, wo der Text endet</translation>
    </message>
    <message>
        <source>the file is larger than %1 MB: split it</source>
        <translation>die Datei ist größer als %1 MB: teilen Sie sie</translation>
    </message>
    <message>
        <source>Remove the first one</source>
        <translation>Den ersten entfernen</translation>
    </message>
    <message>
        <source>&apos;*%1&apos; is inside the value it refers to</source>
        <translation>„*%1“ steht innerhalb des Werts, auf den es verweist</translation>
    </message>
    <message>
        <source>no anchor &apos;&amp;%1&apos; is defined before this alias: a value that begins with &apos;*&apos; needs quotes</source>
        <translation>vor diesem Alias ist kein Anker „&amp;%1“ definiert: ein Wert, der mit „*“ beginnt, braucht Anführungszeichen</translation>
    </message>
    <message>
        <source>the aliases of this file expand to too many values: write them out</source>
        <translation>die Aliasse dieser Datei ergeben zu viele Werte: schreiben Sie sie aus</translation>
    </message>
    <message>
        <source>a value that begins with &apos;{{&apos; must be in quotes</source>
        <translation>ein Wert, der mit „{{“ beginnt, braucht Anführungszeichen</translation>
    </message>
    <message>
        <source>the key &apos;%1&apos; appears twice in one mapping (first in line %2): keep one of them</source>
        <translation>der Schlüssel „%1“ kommt in einer Zuordnung doppelt vor (zuerst in Zeile %2): behalten Sie nur einen</translation>
    </message>
</context>
<context>
    <name>YamlRecord</name>
    <message>
        <source>line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
</context>
<context>
    <name>YamlSyntax</name>
    <message>
        <source>a list entry (&apos;- &apos;) cannot begin here: put it on a line of its own, indented like its neighbours</source>
        <translation>ein Listeneintrag („- “) kann hier nicht beginnen: setzen Sie ihn in eine eigene Zeile, eingerückt wie seine Nachbarn</translation>
    </message>
    <message>
        <source>a key cannot begin here: put it on a line of its own</source>
        <translation>ein Schlüssel kann hier nicht beginnen: setzen Sie ihn in eine eigene Zeile</translation>
    </message>
    <message>
        <source>this line has no &apos;:&apos; although its neighbours are &apos;key: value&apos; lines: add the &apos;:&apos; and a space, or indent the line to continue the one above</source>
        <translation>diese Zeile hat kein „:“, obwohl ihre Nachbarn „Schlüssel: Wert“ sind: ergänzen Sie „:“ und ein Leerzeichen, oder rücken Sie die Zeile ein, um die vorige fortzusetzen</translation>
    </message>
    <message>
        <source>after &apos;|&apos; or &apos;&gt;&apos; the text must begin on the next line: a value that begins with one of them needs quotes</source>
        <translation>nach „|“ oder „&gt;“ muss der Text in der nächsten Zeile beginnen: ein Wert, der damit anfängt, braucht Anführungszeichen</translation>
    </message>
    <message>
        <source>this escape is not known in double quotes: write &apos;\\&apos; for a backslash, or use single quotes</source>
        <translation>diese Ersetzung ist in doppelten Anführungszeichen unbekannt: schreiben Sie „\\“ für einen Rückstrich, oder nehmen Sie einfache</translation>
    </message>
    <message>
        <source>this escape needs hexadecimal digits: write &apos;\\&apos; for a backslash, or use single quotes</source>
        <translation>diese Ersetzung braucht hexadezimale Ziffern: schreiben Sie „\\“ für einen Rückstrich, oder nehmen Sie einfache Anführungszeichen</translation>
    </message>
    <message>
        <source>this escape names no character</source>
        <translation>diese Ersetzung benennt kein Zeichen</translation>
    </message>
    <message>
        <source>the indentation after &apos;|&apos; or &apos;&gt;&apos; must be 1 to 9</source>
        <translation>die Einrückung nach „|“ oder „&gt;“ muss 1 bis 9 sein</translation>
    </message>
    <message>
        <source>this line is neither an entry of the list above (&apos;- &apos;) nor part of its last entry: check the indentation</source>
        <translation>diese Zeile ist weder ein Eintrag der Liste darüber („- “) noch Teil ihres letzten Eintrags: prüfen Sie die Einrückung</translation>
    </message>
    <message>
        <source>this does not belong to the mapping above: check the indentation and the quotes of the value before</source>
        <translation>dies gehört nicht zur Zuordnung darüber: prüfen Sie die Einrückung und die Anführungszeichen des Werts davor</translation>
    </message>
    <message>
        <source>a value is missing here</source>
        <translation>hier fehlt ein Wert</translation>
    </message>
    <message>
        <source>&apos;&amp;&apos; and &apos;*&apos; at the beginning of a value mean an anchor and its alias: put the value in quotes</source>
        <translation>„&amp;“ und „*“ am Anfang eines Werts bedeuten Anker und Alias: setzen Sie den Wert in Anführungszeichen</translation>
    </message>
    <message>
        <source>&apos;!&apos; at the beginning of a value means a tag, and this one is not known: put the value in quotes</source>
        <translation>„!“ am Anfang eines Werts bedeutet ein Tag, und dieses ist unbekannt: setzen Sie den Wert in Anführungszeichen</translation>
    </message>
    <message>
        <source>this version of YAML is not known: remove the %YAML line</source>
        <translation>diese Fassung von YAML ist unbekannt: entfernen Sie die Zeile %YAML</translation>
    </message>
    <message>
        <source>Put the value in quotes</source>
        <translation>Den Wert in Anführungszeichen setzen</translation>
    </message>
    <message>
        <source>this quote is never closed</source>
        <translation>dieses Anführungszeichen wird nie geschlossen</translation>
    </message>
    <message>
        <source>this quote closes only at line %1, where other text follows: close it where its text ends</source>
        <translation>dieses Anführungszeichen schließt erst in Zeile %1, wo weiterer Text folgt: schließen Sie es, wo der Text endet</translation>
    </message>
    <message>
        <source>closed here</source>
        <translation>hier geschlossen</translation>
    </message>
    <message>
        <source>text follows the closing quote: write &apos;&apos; for a quote inside single quotes</source>
        <translation>auf das schließende Anführungszeichen folgt Text: schreiben Sie &apos;&apos; für ein Anführungszeichen in einfachen</translation>
    </message>
    <message>
        <source>text follows the closing quote: write \&quot; for a quote inside double quotes</source>
        <translation>auf das schließende Anführungszeichen folgt Text: schreiben Sie \&quot; für ein Anführungszeichen in doppelten</translation>
    </message>
    <message>
        <source>this &apos;[&apos; has no matching &apos;]&apos;, or a &apos;,&apos; is missing</source>
        <translation>zu diesem „[“ fehlt „]“, oder es fehlt ein „,“</translation>
    </message>
    <message>
        <source>this &apos;{&apos; has no matching &apos;}&apos;, or a &apos;,&apos; is missing</source>
        <translation>zu diesem „{“ fehlt „}“, oder es fehlt ein „,“</translation>
    </message>
    <message>
        <source>a &apos;,&apos; or &apos;%1&apos; was expected here</source>
        <translation>hier wurde „,“ oder „%1“ erwartet</translation>
    </message>
    <message>
        <source>a plain value cannot begin with &apos;%1&apos;: put it in quotes</source>
        <translation>ein einfacher Wert kann nicht mit „%1“ beginnen: setzen Sie ihn in Anführungszeichen</translation>
    </message>
    <message>
        <source>not valid YAML: %1</source>
        <translation>kein gültiges YAML: %1</translation>
    </message>
    <message>
        <source>Remove the &apos;---&apos;</source>
        <translation>„---“ entfernen</translation>
    </message>
    <message>
        <source>Close the quote at the end of the line</source>
        <translation>Das Anführungszeichen am Ende der Zeile schließen</translation>
    </message>
    <message>
        <source>&apos;---&apos; or &apos;...&apos; is inside a quoted string: close the quote first</source>
        <translation>„---“ oder „...“ steht in einer Zeichenkette: schließen Sie zuerst die Anführungszeichen</translation>
    </message>
    <message>
        <source>this is outside the document&apos;s top-level value: check the indentation</source>
        <translation>dies steht außerhalb des obersten Werts des Dokuments: prüfen Sie die Einrückung</translation>
    </message>
    <message>
        <source>a &apos;:&apos; is not allowed here: put the value in quotes</source>
        <translation>„:“ ist hier nicht erlaubt: setzen Sie den Wert in Anführungszeichen</translation>
    </message>
    <message>
        <source>a value that begins with &apos;{{&apos; must be in quotes</source>
        <translation>ein Wert, der mit „{{“ beginnt, braucht Anführungszeichen</translation>
    </message>
    <message>
        <source>a &apos;: &apos; is not allowed here: put a value that contains &apos;: &apos; in quotes, or check the indentation of this line</source>
        <translation>„: “ ist hier nicht erlaubt: setzen Sie einen Wert mit „: “ in Anführungszeichen oder prüfen Sie die Einrückung dieser Zeile</translation>
    </message>
    <message>
        <source>this line is a Markdown code fence, not YAML: remove the lines that begin with three backticks</source>
        <translation>diese Zeile ist eine Markdown-Codemarkierung, kein YAML: Entfernen Sie die Zeilen, die mit drei Backticks beginnen</translation>
    </message>
    <message>
        <source>Remove the code fence</source>
        <translation>Codemarkierung entfernen</translation>
    </message>
    <message>
        <source>a space is missing after the &apos;:&apos; of this key</source>
        <translation>nach dem &apos;:&apos; dieses Schlüssels fehlt ein Leerzeichen</translation>
    </message>
</context>
<context>
    <name>YamlText</name>
    <message>
        <source>the file mixes line ends: most lines end in %1, this one does not</source>
        <translation>die Datei mischt Zeilenenden: die meisten Zeilen enden mit %1, diese nicht</translation>
    </message>
    <message>
        <source>End every line in %1</source>
        <translation>Jede Zeile mit %1 beenden</translation>
    </message>
    <message>
        <source>Remove the byte order mark</source>
        <translation>Die Bytereihenfolge-Marke entfernen</translation>
    </message>
    <message>
        <source>control character U+%1 is not allowed in YAML: remove it, or write it as an escape in double quotes</source>
        <translation>das Steuerzeichen U+%1 ist in YAML nicht erlaubt: entfernen Sie es, oder schreiben Sie es als Ersetzung in doppelten Anführungszeichen</translation>
    </message>
    <message>
        <source>Remove the control character</source>
        <translation>Das Steuerzeichen entfernen</translation>
    </message>
    <message>
        <source>byte 0x%1 is not valid UTF-8: save the file as UTF-8</source>
        <translation>Byte 0x%1 ist kein gültiges UTF-8: speichern Sie die Datei als UTF-8</translation>
    </message>
    <message>
        <source>the file is written in UTF-16: save it as UTF-8</source>
        <translation>die Datei ist in UTF-16 geschrieben: speichern Sie sie als UTF-8</translation>
    </message>
    <message>
        <source>the file holds binary data, not text: a YAML file is expected here</source>
        <translation>die Datei enthält Binärdaten, keinen Text: hier wird eine YAML-Datei erwartet</translation>
    </message>
    <message>
        <source>this non-breaking space looks like a space but is part of the text: use a plain space</source>
        <translation>dieses geschützte Leerzeichen sieht wie ein Leerzeichen aus, ist aber Teil des Texts: nehmen Sie ein einfaches</translation>
    </message>
    <message>
        <source>this character (%1) looks like a space but is part of the text: use a plain space</source>
        <translation>dieses Zeichen (%1) sieht wie ein Leerzeichen aus, ist aber Teil des Texts: nehmen Sie ein einfaches</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Replace it by a space</source>
        <translation>Durch ein Leerzeichen ersetzen</translation>
    </message>
    <message>
        <source>tab used for indentation: YAML indents with spaces only</source>
        <translation>Tabulator als Einrückung: YAML rückt nur mit Leerzeichen ein</translation>
    </message>
    <message>
        <source>Indent with spaces in the whole file</source>
        <translation>In der ganzen Datei mit Leerzeichen einrücken</translation>
    </message>
    <message>
        <source>an invisible byte order mark is inside the text; it becomes part of the word it touches: remove it</source>
        <translation>der Text enthält eine unsichtbare Byte-Order-Mark, die Teil des angrenzenden Worts wird: entfernen Sie sie</translation>
    </message>
    <message>
        <source>an invisible character (%1) is part of the text here: remove it</source>
        <translation>der Text enthält hier ein unsichtbares Zeichen (%1): entfernen Sie es</translation>
    </message>
    <message>
        <source>YAML allows only spaces here, not a tab</source>
        <translation>YAML erlaubt hier nur Leerzeichen, keinen Tabulator</translation>
    </message>
</context>
<context>
    <name>csis</name>
    <message>
        <source>none</source>
        <translation>none</translation>
    </message>
</context>
<context>
    <name>csis::Remedies</name>
    <message>
        <source>Start %1</source>
        <translation>%1 starten</translation>
    </message>
    <message>
        <source>Replace %1</source>
        <translation>%1 ersetzen</translation>
    </message>
    <message>
        <source>Move %1 to another zone</source>
        <translation>%1 in eine andere Zone verschieben</translation>
    </message>
    <message>
        <source>Upgrade the image of %1</source>
        <translation>Image von %1 aktualisieren</translation>
    </message>
    <message>
        <source>Show the boot messages of %1</source>
        <translation>Startmeldungen von %1 zeigen</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>Bring %1 back</source>
        <translation>%1 zurückholen</translation>
    </message>
    <message>
        <source>Sign in to AWS</source>
        <translation>Bei AWS anmelden</translation>
    </message>
    <message>
        <source>Prepare the account</source>
        <translation>Konto vorbereiten</translation>
    </message>
    <message>
        <source>Show the policies of the roles</source>
        <translation>Richtlinien der Rollen anzeigen</translation>
    </message>
    <message>
        <source>Update meta-state</source>
        <translation>Meta-Zustand aktualisieren</translation>
    </message>
    <message>
        <source>Upgrade the OpenTofu modules</source>
        <translation>OpenTofu-Module aktualisieren</translation>
    </message>
    <message>
        <source>Start the sandbox</source>
        <translation>Sandbox starten</translation>
    </message>
    <message>
        <source>Reset the sandbox</source>
        <translation>Sandbox zurücksetzen</translation>
    </message>
    <message>
        <source>Move old sandbox records</source>
        <translation>Alte Sandbox-Einträge verschieben</translation>
    </message>
    <message>
        <source>Get changes</source>
        <translation>Änderungen holen</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Prüfung</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Planen</translation>
    </message>
    <message>
        <source>Validate again</source>
        <translation>Erneut validieren</translation>
    </message>
    <message>
        <source>Check against the account</source>
        <translation>Gegen das Konto prüfen</translation>
    </message>
    <message>
        <source>Bake images</source>
        <translation>Images bauen</translation>
    </message>
    <message>
        <source>Register an AMI</source>
        <translation>AMI registrieren</translation>
    </message>
    <message>
        <source>Move an image to a newer parent</source>
        <translation>Image auf ein neueres Eltern-Image umstellen</translation>
    </message>
    <message>
        <source>Upgrade the implied values</source>
        <translation>Implizite Werte aktualisieren</translation>
    </message>
    <message>
        <source>Convert to separate files</source>
        <translation>In einzelne Dateien umwandeln</translation>
    </message>
    <message>
        <source>Make this copy a new project</source>
        <translation>Aus dieser Kopie ein neues Projekt machen</translation>
    </message>
    <message>
        <source>Delete everything</source>
        <translation>Alles löschen</translation>
    </message>
    <message>
        <source>Undo the account&apos;s preparation</source>
        <translation>Vorbereitung des Kontos zurücknehmen</translation>
    </message>
    <message>
        <source>Restore a snapshot as a new storage</source>
        <translation>Snapshot als neuen Speicher wiederherstellen</translation>
    </message>
    <message>
        <source>Delete snapshots</source>
        <translation>Snapshots löschen</translation>
    </message>
    <message>
        <source>Roll back</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Show a user&apos;s AWS policy</source>
        <translation>AWS-Richtlinie eines Benutzers anzeigen</translation>
    </message>
    <message>
        <source>List the snapshots</source>
        <translation>Snapshots auflisten</translation>
    </message>
</context>
<context>
    <name>csis::aws</name>
    <message>
        <source>An ephemeral instance is verified before it is destroyed.</source>
        <translation>Eine kurzlebige Instanz wird geprüft, bevor sie gelöscht wird.</translation>
    </message>
    <message>
        <source>The storage is unmounted before it is detached: %1.</source>
        <translation>Der Speicher wird vor dem Trennen ausgehängt: %1.</translation>
    </message>
    <message>
        <source>the bucket of state backend &apos;%1&apos;, whose region, profile, role or endpoint differs from the runtime&apos;s</source>
        <translation>den Bucket des State-Backends &apos;%1&apos;, dessen Region, Profil, Rolle oder Endpunkt von der Runtime abweicht</translation>
    </message>
</context>
<context>
    <name>csis::aws::MemberAccess</name>
    <message>
        <source>--member needs tags that list each instance&apos;s users. Set `member_tags: true` and `csis_config_tag: true` under `config`, and apply.</source>
        <translation>--member benötigt Tags, die die Benutzer jeder Instanz nennen. Setzen Sie `member_tags: true` und `csis_config_tag: true` unter `config` und wenden Sie das an.</translation>
    </message>
    <message>
        <source>User &apos;%1&apos; is not declared. Use a name from `users`.</source>
        <translation>Benutzer „%1“ ist nicht deklariert. Verwenden Sie einen Namen aus `users`.</translation>
    </message>
    <message>
        <source>User &apos;%1&apos; has no `uid`, so no instance&apos;s tags can list them. --member is for the POSIX accounts that this project manages, not for those of Okta.</source>
        <translation>Benutzer „%1“ hat keine `uid`, daher können ihn die Tags keiner Instanz nennen. --member gilt für die POSIX-Konten dieses Projekts, nicht für die von Okta.</translation>
    </message>
    <message>
        <source>No member can use these instances, because this project does not manage their users&apos; accounts, as with Okta or an image that was baked elsewhere: %1</source>
        <translation>Kein Mitglied kann diese Instanzen nutzen, weil das Projekt ihre Benutzerkonten nicht verwaltet, etwa bei Okta oder einem anderswo gebauten Image: %1</translation>
    </message>
</context>
<context>
    <name>csis::aws::SshHost</name>
    <message>
        <source>&apos;%1&apos; is not a valid name; use letters, digits and _ . @ -</source>
        <translation>„%1“ ist kein gültiger Name; verwenden Sie Buchstaben, Ziffern und _ . @ -</translation>
    </message>
    <message>
        <source>a key file or profile cannot have control characters, &quot;, \ or ${ in its name: %1</source>
        <translation>der Name einer Schlüsseldatei oder eines Profils darf keine Steuerzeichen, &quot;, \ oder ${ enthalten: %1</translation>
    </message>
    <message>
        <source>the Name tag &apos;%1&apos; cannot be looked up; use letters, digits, spaces and _ . @ : / + -</source>
        <translation>nach dem Name-Tag „%1“ lässt sich nicht suchen; verwenden Sie Buchstaben, Ziffern, Leerzeichen und _ . @ : / + -</translation>
    </message>
</context>
<context>
    <name>csis::aws::StatelessSteps</name>
    <message>
        <source>That root module has no state, so its outputs are read from AWS.</source>
        <translation>Jenes Root-Modul hat keinen Zustand; seine Ausgaben werden daher aus AWS gelesen.</translation>
    </message>
    <message>
        <source>Finds the resources by their ownership tags.</source>
        <translation>Findet die Ressourcen anhand ihrer Besitz-Tags.</translation>
    </message>
    <message>
        <source>The resources have their ownership tags, so the migration is complete.</source>
        <translation>Die Ressourcen haben ihre Besitz-Tags; die Migration ist damit abgeschlossen.</translation>
    </message>
    <message>
        <source>Builds a state from the tagged resources.</source>
        <translation>Erstellt einen Zustand aus den Ressourcen mit Besitz-Tags.</translation>
    </message>
    <message>
        <source>Plans the removal of the ownership tags.</source>
        <translation>Plant das Entfernen der Besitz-Tags.</translation>
    </message>
    <message>
        <source>A side effect starts only if the plan is still current.</source>
        <translation>Ein Nebeneffekt beginnt nur, wenn der Plan noch aktuell ist.</translation>
    </message>
</context>
<context>
    <name>csis::cli</name>
    <message>
        <source>values</source>
        <translation>Werte</translation>
    </message>
    <message>
        <source>written as %1</source>
        <translation>geschrieben als %1</translation>
    </message>
    <message>
        <source>referred to by</source>
        <translation>darauf verweisen</translation>
    </message>
    <message>
        <source>emits</source>
        <translation>ergibt</translation>
    </message>
    <message>
        <source>a run would</source>
        <translation>ein Lauf würde</translation>
    </message>
    <message>
        <source>do nothing with it</source>
        <translation>nichts damit tun</translation>
    </message>
    <message>
        <source>did you mean &apos;%1&apos;?</source>
        <translation>meinten Sie „%1“?</translation>
    </message>
    <message>
        <source>%1 has no key &apos;%2&apos;</source>
        <translation>%1 hat keinen Schlüssel „%2“</translation>
    </message>
    <message>
        <source>gate-plan: %1 cannot be written</source>
        <translation>gate-plan: %1 kann nicht geschrieben werden</translation>
    </message>
    <message>
        <source>%1 file(s) of %2 copied to %3</source>
        <translation>%1 Datei(en) von %2 nach %3 kopiert</translation>
    </message>
    <message>
        <source>--ask needs --no-dry-run: a dry run applies nothing</source>
        <translation>--ask braucht --no-dry-run: ein Probelauf wendet nichts an</translation>
    </message>
    <message>
        <source>--until gate needs --no-dry-run: a dry run plans nothing</source>
        <translation>--until gate braucht --no-dry-run: ein Probelauf plant nichts</translation>
    </message>
    <message>
        <source>sandbox, no real cloud: running at %1 (process %2, log %3)</source>
        <translation>Sandbox, keine echte Cloud: sie läuft unter %1 (Prozess %2, Protokoll %3)</translation>
    </message>
    <message>
        <source>sandbox: not running</source>
        <translation>Sandbox: läuft nicht</translation>
    </message>
    <message>
        <source>sandbox: stopped</source>
        <translation>Sandbox: gestoppt</translation>
    </message>
    <message>
        <source>Files in %1/</source>
        <translation>Dateien in %1/</translation>
    </message>
    <message>
        <source>%1: %2 value(s) encrypted</source>
        <translation>%1: %2 Wert(e) verschlüsselt</translation>
    </message>
    <message>
        <source>%1: %2 value(s) decrypted</source>
        <translation>%1: %2 Wert(e) entschlüsselt</translation>
    </message>
    <message>
        <source>--locked: TF_PLUGIN_CACHE_DIR is not set, so there is no cache to lock</source>
        <translation>--locked: TF_PLUGIN_CACHE_DIR ist nicht gesetzt, also gibt es keinen Cache zu sperren</translation>
    </message>
    <message>
        <source>, by a template</source>
        <translation>, durch eine Vorlage</translation>
    </message>
    <message>
        <source>dispose image: name builds, or give --all or --retention</source>
        <translation>dispose image: nennen Sie Stände, oder geben Sie --all oder --retention an</translation>
    </message>
    <message>
        <source>cannot read the project</source>
        <translation>das Projekt ist nicht lesbar</translation>
    </message>
    <message>
        <source>%1/ is up to date.</source>
        <translation>%1/ ist aktuell.</translation>
    </message>
    <message>
        <source>Declared by an overlay, for this command only.</source>
        <translation>Durch ein Overlay deklariert, nur für diesen Befehl.</translation>
    </message>
    <message>
        <source>from your environment: %1</source>
        <translation>aus Ihrer Umgebung: %1</translation>
    </message>
    <message>
        <source>no entry is named &apos;%1&apos;</source>
        <translation>kein Eintrag heißt „%1“</translation>
    </message>
    <message>
        <source>image register: --ami is required</source>
        <translation>image register: --ami ist erforderlich</translation>
    </message>
    <message>
        <source>Image &apos;%1&apos; is not declared, or has no OS builder.</source>
        <translation>Image „%1“ ist nicht deklariert oder hat keinen OS-Builder.</translation>
    </message>
    <message>
        <source>There is no prerequisite script for Alpine.</source>
        <translation>Für Alpine gibt es kein Vorbereitungsskript.</translation>
    </message>
    <message>
        <source>%1 is not an OpenSSH public key. Specify the file that ends in .pub.</source>
        <translation>%1 ist kein öffentlicher OpenSSH-Schlüssel. Geben Sie die Datei mit der Endung .pub an.</translation>
    </message>
    <message>
        <source>--staged needs a git repository, and %1 is not in one; use --tree to scan a directory</source>
        <translation>--staged braucht ein Git-Repository, und %1 liegt in keinem; --tree durchsucht ein Verzeichnis</translation>
    </message>
    <message>
        <source>--ask and --until gate cannot be combined: --until gate applies nothing</source>
        <translation>--ask und --until gate lassen sich nicht kombinieren: --until gate wendet nichts an</translation>
    </message>
    <message>
        <source>--no-tool is for generate and dry runs: planning requires OpenTofu or Terraform</source>
        <translation>--no-tool gilt für generate und Probeläufe: zum Planen ist OpenTofu oder Terraform nötig</translation>
    </message>
    <message>
        <source>--migrate-state needs the apply step and cannot be combined with options that skip it</source>
        <translation>--migrate-state braucht den Schritt apply und lässt sich nicht mit Optionen kombinieren, die ihn überspringen</translation>
    </message>
    <message>
        <source>--migrate-state: no builder is called &apos;%1&apos;; pass the name of a storage or instance builder</source>
        <translation>--migrate-state: kein Builder heißt „%1“; geben Sie einen Speicher- oder Instanz-Builder an</translation>
    </message>
    <message>
        <source>--commit and --migrate-state have no effect on the sandbox, which keeps its files and states under .csis</source>
        <translation>--commit und --migrate-state wirken nicht auf die Sandbox, die ihre Dateien und Zustände unter .csis ablegt</translation>
    </message>
    <message>
        <source>Configuration files</source>
        <translation>Konfigurationsdateien</translation>
    </message>
    <message>
        <source>%1: there is no value under %2</source>
        <translation>%1: unter %2 steht kein Wert</translation>
    </message>
    <message>
        <source>the value is already encrypted</source>
        <translation>der Wert ist bereits verschlüsselt</translation>
    </message>
    <message>
        <source>reencrypt: %1 value(s) in %2 file(s) would be re-encrypted</source>
        <translation>reencrypt: %1 Wert(e) in %2 Datei(en) würden neu verschlüsselt</translation>
    </message>
    <message>
        <source>reencrypt: %1 value(s) in %2 file(s) re-encrypted</source>
        <translation>reencrypt: %1 Wert(e) in %2 Datei(en) neu verschlüsselt</translation>
    </message>
    <message>
        <source>the output contains plaintext secrets and is meant for a CI runner, not for a terminal</source>
        <translation>die Ausgabe enthält Geheimnisse im Klartext und ist für einen CI-Runner gedacht, nicht für ein Terminal</translation>
    </message>
    <message>
        <source>setup only works in an installed program, with CSIS_NO_DOWNLOAD unset. In a checkout, use ./run.</source>
        <translation>setup funktioniert nur im installierten Programm und ohne CSIS_NO_DOWNLOAD. Verwenden Sie in einem Checkout ./run.</translation>
    </message>
    <message>
        <source>side-effect %1 changes AWS. It needs one name and --no-dry-run.</source>
        <translation>side-effect %1 ändert AWS und braucht genau einen Namen sowie --no-dry-run.</translation>
    </message>
    <message>
        <source>--lease requires --records, because the lease is kept in the record store</source>
        <translation>--lease erfordert --records, weil die Sperre in der Datensatzablage gespeichert wird</translation>
    </message>
    <message>
        <source>--var &apos;%1&apos; must have the form NAME=VALUE</source>
        <translation>--var &apos;%1&apos; muss die Form NAME=WERT haben</translation>
    </message>
    <message>
        <source>Cannot read %1</source>
        <translation>%1 kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>Nothing to apply, but estate %1 has resources that are not in the configuration (%2 kept).</source>
        <translation>Nichts anzuwenden, aber Bestand %1 hat Ressourcen, die nicht in der Konfiguration stehen (%2 behalten).</translation>
    </message>
    <message>
        <source>Nothing to apply, but estate %1 could not be fully checked for removed resources.</source>
        <translation>Nichts anzuwenden, aber Bestand %1 ließ sich nicht vollständig auf entfernte Ressourcen prüfen.</translation>
    </message>
    <message>
        <source>No changes: estate %1 matches the configuration (%2 resources).</source>
        <translation>Keine Änderungen: Bestand %1 entspricht der Konfiguration (%2 Ressourcen).</translation>
    </message>
    <message>
        <source>Estate %1: %2 to create, %3 to change, %4 to replace, %5 to destroy.</source>
        <translation>Bestand %1: %2 zu erstellen, %3 zu ändern, %4 zu ersetzen, %5 zu löschen.</translation>
    </message>
    <message>
        <source>mv needs the old and the new address</source>
        <translation>mv braucht die alte und die neue Adresse</translation>
    </message>
    <message>
        <source>export-state requires the name of a file that does not exist yet</source>
        <translation>export-state braucht den Namen einer Datei, die noch nicht existiert</translation>
    </message>
    <message>
        <source>the state file</source>
        <translation>die Zustandsdatei</translation>
    </message>
    <message>
        <source>Exported %1 resources to %2. Load it with `tofu state push`; the next apply removes the ownership tags.</source>
        <translation>%1 Ressourcen nach %2 exportiert. Laden Sie die Datei mit `tofu state push`; das nächste Anwenden entfernt die Besitz-Tags.</translation>
    </message>
    <message>
        <source>Apply these changes? Enter &apos;yes&apos; to continue.</source>
        <translation>Diese Änderungen anwenden? Geben Sie zum Fortfahren „yes“ ein.</translation>
    </message>
    <message>
        <source>Undecided:</source>
        <translation>Ungeklärt:</translation>
    </message>
    <message>
        <source>This root module can run in stateless mode.</source>
        <translation>Dieses Root-Modul eignet sich für den zustandslosen Modus.</translation>
    </message>
    <message>
        <source>This root module cannot run in stateless mode.</source>
        <translation>Dieses Root-Modul eignet sich nicht für den zustandslosen Modus.</translation>
    </message>
    <message>
        <source>CSIS_STATELESS_CATALOG: %1 is not a type catalog</source>
        <translation>CSIS_STATELESS_CATALOG: %1 ist kein Typkatalog</translation>
    </message>
    <message>
        <source>module_source_base (%1) is not a local directory, so there is no copy to upgrade.</source>
        <translation>module_source_base (%1) ist kein lokales Verzeichnis, daher gibt es keine Kopie zu aktualisieren.</translation>
    </message>
    <message>
        <source>The modules are up to date.</source>
        <translation>Die Module sind aktuell.</translation>
    </message>
    <message>
        <source>Nothing was changed. Use --write to update these files, which also overwrites your own edits to them.</source>
        <translation>Nichts wurde geändert. --write aktualisiert diese Dateien und überschreibt dabei auch Ihre eigenen Änderungen.</translation>
    </message>
    <message>
        <source>The modules were updated. The previous files are in %1.</source>
        <translation>Die Module wurden aktualisiert. Die bisherigen Dateien liegen in %1.</translation>
    </message>
    <message>
        <source>--base-only is not supported: the whole project is always loaded; remove the option</source>
        <translation>--base-only wird nicht unterstützt: es wird immer das ganze Projekt geladen; entfernen Sie die Option</translation>
    </message>
    <message>
        <source>Run again with --upgrade-providers.</source>
        <translation>Wiederholen Sie den Lauf mit --upgrade-providers.</translation>
    </message>
    <message>
        <source>Fix the cause and apply again. The next run continues from what was completed.</source>
        <translation>Beheben Sie die Ursache und wenden Sie erneut an. Der nächste Lauf setzt beim erreichten Stand fort.</translation>
    </message>
    <message>
        <source>Fix the cause and run again.</source>
        <translation>Beheben Sie die Ursache und wiederholen Sie den Lauf.</translation>
    </message>
    <message>
        <source>Apply the changes to %1? Type yes to continue:</source>
        <translation>Die Änderungen auf %1 anwenden? Geben Sie zum Fortfahren yes ein:</translation>
    </message>
    <message>
        <source>moved from %1</source>
        <translation>verschoben von %1</translation>
    </message>
    <message>
        <source>Cancelled. Not applied: %1</source>
        <translation>Abgebrochen. Nicht angewendet: %1</translation>
    </message>
    <message>
        <source>No changes.</source>
        <translation>Keine Änderungen.</translation>
    </message>
    <message>
        <source>Stopped. Run again to continue.</source>
        <translation>Gestoppt. Wiederholen Sie den Lauf, um fortzufahren.</translation>
    </message>
    <message>
        <source>Failed, for the reason above.</source>
        <translation>Aus dem oben genannten Grund fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Failed: %1</source>
        <translation>Fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Failed: %1 of %2</source>
        <translation>Fehlgeschlagen: %1 von %2</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>Nächster Schritt: %1</translation>
    </message>
    <message>
        <source>Log: %1</source>
        <translation>Protokoll: %1</translation>
    </message>
    <message>
        <source>This root module is already set up for stateless mode.</source>
        <translation>Dieses Root-Modul ist bereits für den zustandslosen Modus eingerichtet.</translation>
    </message>
    <message>
        <source>%1 to release.</source>
        <translation>%1 freizugeben.</translation>
    </message>
    <message>
        <source>To allow it, pass --allow-change %1.</source>
        <translation>Zum Erlauben geben Sie --allow-change %1 an.</translation>
    </message>
    <message>
        <source>%1 matches the existing %2. To adopt it, pass --adopt %3</source>
        <translation>%1 passt zur vorhandenen Ressource %2. Übernehmen Sie sie mit --adopt %3</translation>
    </message>
    <message>
        <source>Foreign resources: %1. Types searched: %2.</source>
        <translation>Fremde Ressourcen: %1. Durchsuchte Typen: %2.</translation>
    </message>
    <message>
        <source>none</source>
        <translation>none</translation>
    </message>
    <message>
        <source>Could not search %1: %2</source>
        <translation>%1 ließ sich nicht durchsuchen: %2</translation>
    </message>
    <message>
        <source>%1 (%2) leaves the estate and stays in AWS</source>
        <translation>%1 (%2) verlässt den Bestand und bleibt in AWS</translation>
    </message>
    <message>
        <source>Possible duplicate: %1</source>
        <translation>Mögliches Duplikat: %1</translation>
    </message>
    <message>
        <source>stateless-step contacts AWS and needs --no-dry-run.</source>
        <translation>stateless-step greift auf AWS zu und erfordert --no-dry-run.</translation>
    </message>
    <message>
        <source>The root module of &apos;%1&apos; has not been generated. Include the storage lifecycle in this run.</source>
        <translation>Das Root-Modul von &apos;%1&apos; wurde nicht erzeugt. Nehmen Sie den Lebenszyklus storage in diesen Lauf auf.</translation>
    </message>
    <message>
        <source>%1 names the estate %2. Omit --estate.</source>
        <translation>%1 nennt den Bestand %2. Lassen Sie --estate weg.</translation>
    </message>
    <message>
        <source>--out would overwrite the approval that --approved checks. Omit --out.</source>
        <translation>--out würde die Freigabe überschreiben, die --approved prüft. Lassen Sie --out weg.</translation>
    </message>
    <message>
        <source>%1 already exists. Set `estate` there, and `records` and `lease` if you use them.</source>
        <translation>%1 existiert bereits. Setzen Sie dort `estate` und bei Bedarf `records` und `lease`.</translation>
    </message>
    <message>
        <source>Nothing was changed. In the root module&apos;s directory:
  1. Save the state: tofu state pull &gt;old.tfstate
  2. Apply this patch with `patch -p1 --binary`.
  3. Tag the resources: cs-image-system stateless import-state old.tfstate
  4. Delete old.tfstate, which contains secrets.</source>
        <translation>Nichts wurde geändert. Im Verzeichnis des Root-Moduls:
  1. Zustand sichern: tofu state pull &gt;old.tfstate
  2. Diesen Patch mit `patch -p1 --binary` anwenden.
  3. Ressourcen mit Tags versehen: cs-image-system stateless import-state old.tfstate
  4. old.tfstate löschen, da die Datei Geheimnisse enthält.</translation>
    </message>
    <message>
        <source>Resources of estate %2: %1</source>
        <translation>Ressourcen des Bestands %2: %1</translation>
    </message>
    <message>
        <source>Error: --no-dry-run cannot override an earlier --dry-run. Remove one of them.</source>
        <translation>Fehler: --no-dry-run kann ein früheres --dry-run nicht aufheben. Entfernen Sie eine der beiden Optionen.</translation>
    </message>
    <message>
        <source>Error: the option before --dry-run needs a value.</source>
        <translation>Fehler: Die Option vor --dry-run braucht einen Wert.</translation>
    </message>
    <message>
        <source>Apply this plan to account %1 in %2?</source>
        <translation>Diesen Plan auf Konto %1 in %2 anwenden?</translation>
    </message>
    <message>
        <source>Same as --plan.</source>
        <translation>Wie --plan.</translation>
    </message>
    <message>
        <source>Same as --print.</source>
        <translation>Wie --print.</translation>
    </message>
    <message>
        <source>It records the result, which allows the apply. Pass the output of `tofu show -json` instead.</source>
        <translation>Der Befehl speichert das Ergebnis, das das Anwenden erlaubt. Übergeben Sie stattdessen die Ausgabe von `tofu show -json`.</translation>
    </message>
    <message>
        <source>Omit it to add the AMI to meta-state, which changes nothing in AWS.</source>
        <translation>Ohne die Option wird das AMI in den Meta-Zustand eingetragen; in AWS ändert sich dabei nichts.</translation>
    </message>
    <message>
        <source>To look at a template, create the project in a temporary directory.</source>
        <translation>Um eine Vorlage anzusehen, legen Sie das Projekt in einem temporären Verzeichnis an.</translation>
    </message>
    <message>
        <source>`plan` lists the storages that an apply would unmount.</source>
        <translation>`plan` listet die Speicher auf, die beim Anwenden ausgehängt würden.</translation>
    </message>
    <message>
        <source>`verify assert` reports the last recorded result.</source>
        <translation>`verify assert` meldet das zuletzt gespeicherte Ergebnis.</translation>
    </message>
    <message>
        <source>To leave the project as it is, omit it and pass a temporary directory as the destination.</source>
        <translation>Damit das Projekt unverändert bleibt, lassen Sie die Option weg und geben ein temporäres Verzeichnis als Ziel an.</translation>
    </message>
    <message>
        <source>`state query` shows which recorded instances no longer exist.</source>
        <translation>`state query` zeigt, welche erfassten Instanzen nicht mehr existieren.</translation>
    </message>
    <message>
        <source>Omit it to change only the pin, and then run `plan` to see the effect.</source>
        <translation>Ohne die Option ändert sich nur die Bindung; `plan` zeigt danach die Auswirkung.</translation>
    </message>
    <message>
        <source>Omit it to record the release in meta-state, which changes nothing in AWS.</source>
        <translation>Ohne die Option wird die Freigabe im Meta-Zustand vermerkt; in AWS ändert sich dabei nichts.</translation>
    </message>
    <message>
        <source>Only lists the builds, which is the default. Use --no-dry-run to delete them.</source>
        <translation>Listet die Builds nur auf; das ist die Voreinstellung. Mit --no-dry-run werden sie gelöscht.</translation>
    </message>
    <message>
        <source>`state query` lists the unrecorded resources.</source>
        <translation>`state query` listet die nicht erfassten Ressourcen auf.</translation>
    </message>
    <message>
        <source>`explain KIND:NAME` lists the entries that refer to the name.</source>
        <translation>`explain KIND:NAME` listet die Einträge auf, die auf den Namen verweisen.</translation>
    </message>
    <message>
        <source>Omit it to only schedule the replacement. `plan` then shows it, and --cancel undoes it.</source>
        <translation>Ohne die Option wird das Ersetzen nur vorgemerkt. `plan` zeigt es dann, und --cancel nimmt es zurück.</translation>
    </message>
    <message>
        <source>Writes the generated files, but plans, applies and records nothing.</source>
        <translation>Schreibt die erzeugten Dateien, plant, ändert und erfasst aber nichts.</translation>
    </message>
    <message>
        <source>`sandbox status` shows whether the emulator is running.</source>
        <translation>`sandbox status` zeigt, ob der Emulator läuft.</translation>
    </message>
    <message>
        <source>`state query --target sandbox` checks the resources that the sandbox has now.</source>
        <translation>`state query --target sandbox` prüft die Ressourcen, die die Sandbox jetzt hat.</translation>
    </message>
    <message>
        <source>Omit it to move the records. The original files are backed up first.</source>
        <translation>Ohne die Option werden die Einträge verschoben. Die ursprünglichen Dateien werden vorher gesichert.</translation>
    </message>
    <message>
        <source>To see the result first, run it on a copy of the file.</source>
        <translation>Um das Ergebnis vorher zu sehen, führen Sie den Befehl mit einer Kopie der Datei aus.</translation>
    </message>
    <message>
        <source>To print a value without editing the file, pass the value itself.</source>
        <translation>Um einen Wert auszugeben, ohne die Datei zu ändern, übergeben Sie den Wert selbst.</translation>
    </message>
    <message>
        <source>the value on the command line, and reads standard input</source>
        <translation>den Wert in der Befehlszeile und liest die Standardeingabe</translation>
    </message>
    <message>
        <source>Reports what would change without writing.</source>
        <translation>Meldet, was sich ändern würde, ohne zu schreiben.</translation>
    </message>
    <message>
        <source>`preflight` shows which tools are missing.</source>
        <translation>`preflight` zeigt, welche Werkzeuge fehlen.</translation>
    </message>
    <message>
        <source>`plan` lists the side effects of an apply.</source>
        <translation>`plan` listet die Nebenwirkungen des Anwendens auf.</translation>
    </message>
    <message>
        <source>This was a dry run. Nothing was applied.</source>
        <translation>Dies war ein Probelauf. Es wurde nichts angewendet.</translation>
    </message>
    <message>
        <source>Shows the plan and the gate result, and stops.</source>
        <translation>Zeigt den Plan und das Ergebnis des Gates und hält dann an.</translation>
    </message>
    <message>
        <source>`stateless plan` finds the same resources without writing a state.</source>
        <translation>`stateless plan` findet dieselben Ressourcen, ohne einen Zustand zu schreiben.</translation>
    </message>
    <message>
        <source>the extra argument &apos;%1&apos;</source>
        <translation>das zusätzliche Argument „%1“</translation>
    </message>
    <message>
        <source>--root-dir (the root module is an argument, and defaults to the current directory)</source>
        <translation>--root-dir (das Root-Modul ist ein Argument; Voreinstellung ist das aktuelle Verzeichnis)</translation>
    </message>
    <message>
        <source>`plan` shows what an apply would change.</source>
        <translation>`plan` zeigt, was das Anwenden ändern würde.</translation>
    </message>
    <message>
        <source>`validate` reports the states that need a migration.</source>
        <translation>`validate` meldet die Zustände, die migriert werden müssen.</translation>
    </message>
    <message>
        <source>Omit it to only schedule the restore, and then run `plan` to see the effect.</source>
        <translation>Ohne die Option wird die Wiederherstellung nur vorgemerkt; `plan` zeigt danach die Auswirkung.</translation>
    </message>
    <message>
        <source>Only prints the differences, even with --write.</source>
        <translation>Gibt nur die Unterschiede aus, auch mit --write.</translation>
    </message>
    <message>
        <source>known after the apply</source>
        <translation>nach dem Anwenden bekannt</translation>
    </message>
    <message>
        <source>sensitive</source>
        <translation>vertraulich</translation>
    </message>
    <message>
        <source> (forces a replacement)</source>
        <translation> (erzwingt Ersetzung)</translation>
    </message>
    <message>
        <source>To destroy it, pass --allow-destroy %1.</source>
        <translation>Um die Ressource zu löschen, geben Sie --allow-destroy %1 an.</translation>
    </message>
    <message>
        <source>If someone else manages it, pass --foreign %1.</source>
        <translation>Wenn jemand anderes sie verwaltet, geben Sie --foreign %1 an.</translation>
    </message>
    <message>
        <source>--json and --events - both use standard output. Write the events to a file.</source>
        <translation>--json und --events - verwenden beide die Standardausgabe. Schreiben Sie die Ereignisse in eine Datei.</translation>
    </message>
    <message>
        <source>created</source>
        <translation>erstellt:</translation>
    </message>
    <message>
        <source>updated</source>
        <translation>geändert:</translation>
    </message>
    <message>
        <source>destroyed</source>
        <translation>gelöscht:</translation>
    </message>
    <message>
        <source>imported</source>
        <translation>importiert:</translation>
    </message>
    <message>
        <source>Error: `%1` does not support --dry-run, so nothing was done. %2</source>
        <translation>Fehler: `%1` unterstützt --dry-run nicht, daher wurde nichts getan. %2</translation>
    </message>
    <message>
        <source>%1 (an option of %2)</source>
        <translation>%1 (eine Option von %2)</translation>
    </message>
    <message>
        <source>warning: `%1` ignores %2</source>
        <translation>Warnung: `%1` ignoriert %2</translation>
    </message>
    <message>
        <source>Error: `%1` would ignore %2, so nothing was done. Remove it to run the command anyway.</source>
        <translation>Fehler: `%1` würde %2 ignorieren, daher wurde nichts getan. Entfernen Sie die Angabe, um den Befehl trotzdem auszuführen.</translation>
    </message>
    <message>
        <source>Only lists what has changed.</source>
        <translation>Listet nur auf, was sich geändert hat.</translation>
    </message>
    <message>
        <source>--sync, --out and --approved have no meaning in a dry run, which plans nothing</source>
        <translation>--sync, --out und --approved haben in einem Probelauf keine Bedeutung, weil er nichts plant</translation>
    </message>
    <message>
        <source>--out: %1 exists and is not a plan file that can be replaced; choose another name</source>
        <translation>--out: %1 existiert und ist keine ersetzbare Plandatei; wählen Sie einen anderen Namen</translation>
    </message>
    <message>
        <source>--approved %1: %2</source>
        <translation>--approved %1: %2</translation>
    </message>
    <message>
        <source>iam-policy: select an AWS runtime with --runtime</source>
        <translation>iam-policy: Wählen Sie mit --runtime eine AWS-Runtime</translation>
    </message>
    <message>
        <source>The policy does not cover the discovery and the lease store of stateless backend &apos;%1&apos;.</source>
        <translation>Die Richtlinie deckt die Ressourcensuche und den Lease-Speicher des zustandslosen Backends &apos;%1&apos; nicht ab.</translation>
    </message>
    <message>
        <source>Only lists what the test would create.</source>
        <translation>Listet nur auf, was der Test erstellen würde.</translation>
    </message>
    <message>
        <source>self-test: this tests an AWS account; use --target cloud</source>
        <translation>self-test: Dieser Befehl testet ein AWS-Konto; verwenden Sie --target cloud</translation>
    </message>
    <message>
        <source>Continue?</source>
        <translation>Fortfahren?</translation>
    </message>
    <message>
        <source>Not approved; nothing was changed. Use --yes to skip the prompt.</source>
        <translation>Nicht freigegeben; nichts wurde geändert. Mit --yes entfällt die Rückfrage.</translation>
    </message>
    <message>
        <source>%1 holds the unfinished test %2. This removes what is left of it in account %3, %4.</source>
        <translation>%1 enthält den nicht abgeschlossenen Test %2. Seine Reste im Konto %3, %4 werden jetzt entfernt.</translation>
    </message>
    <message>
        <source>The test %1 creates these in account %2, %3, %4, and then removes them:</source>
        <translation>Der Test %1 erstellt Folgendes im Konto %2, %3, %4 und entfernt es danach:</translation>
    </message>
    <message>
        <source>AWS bills for them while they exist.</source>
        <translation>AWS berechnet diese Ressourcen, solange sie bestehen.</translation>
    </message>
    <message>
        <source>connect: --command, --forward and --identity require --user</source>
        <translation>connect: --command, --forward und --identity erfordern --user</translation>
    </message>
    <message>
        <source>connect: --forward takes PORT or LOCAL:PORT, each from 1 to 65535, not &apos;%1&apos;</source>
        <translation>connect: --forward erwartet PORT oder LOCAL:PORT, jeweils von 1 bis 65535, nicht &apos;%1&apos;</translation>
    </message>
    <message>
        <source>Only names the instance.</source>
        <translation>Nennt nur die Instanz.</translation>
    </message>
    <message>
        <source>--storage needs --id.</source>
        <translation>--storage erfordert --id.</translation>
    </message>
    <message>
        <source>`snapshot list` shows the existing snapshots.</source>
        <translation>`snapshot list` zeigt die vorhandenen Snapshots.</translation>
    </message>
    <message>
        <source>snapshot create needs the name of a storage.</source>
        <translation>snapshot create benötigt den Namen eines Speichers.</translation>
    </message>
    <message>
        <source>There are no snapshots.</source>
        <translation>Es gibt keine Snapshots.</translation>
    </message>
    <message>
        <source>the sandbox</source>
        <translation>die Sandbox</translation>
    </message>
    <message>
        <source>account %1 (%2)</source>
        <translation>Konto %1 (%2)</translation>
    </message>
    <message>
        <source>Bake in %1?</source>
        <translation>In %1 backen?</translation>
    </message>
    <message>
        <source>--guest-port needs --guest-key</source>
        <translation>--guest-port braucht --guest-key</translation>
    </message>
    <message>
        <source>--guest-key: %1 is not a file</source>
        <translation>--guest-key: %1 ist keine Datei</translation>
    </message>
    <message>
        <source>Instance %1</source>
        <translation>Instanz %1</translation>
    </message>
    <message>
        <source>Storage %1</source>
        <translation>Speicher %1</translation>
    </message>
    <message>
        <source>Runtime %1</source>
        <translation>Runtime %1</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>Summe</translation>
    </message>
    <message>
        <source>cost: the sandbox has no Price List. Use --refresh with --target cloud.</source>
        <translation>cost: Die Sandbox hat keine Preisliste. Verwenden Sie --refresh mit --target cloud.</translation>
    </message>
    <message>
        <source>warning: %1</source>
        <translation>Warnung: %1</translation>
    </message>
    <message>
        <source>--speculative and --dry-run cannot be combined: a dry run plans nothing and writes the generated files</source>
        <translation>--speculative und --dry-run lassen sich nicht kombinieren: Ein Probelauf plant nichts und schreibt die erzeugten Dateien</translation>
    </message>
    <message>
        <source>Speculative plan: it uses a temporary copy of the project, records nothing and cannot be applied.</source>
        <translation>Spekulativer Plan: Er verwendet eine temporäre Kopie des Projekts, zeichnet nichts auf und kann nicht angewendet werden.</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>--force-bake has no effect: a run does not bake; use `bake --force`</source>
        <translation>--force-bake hat keine Wirkung: Ein Lauf backt nicht; verwenden Sie `bake --force`</translation>
    </message>
    <message>
        <source>--allow-unscoped-bakes has no effect: a run does not bake; use `bake`</source>
        <translation>--allow-unscoped-bakes hat keine Wirkung: Ein Lauf backt nicht; verwenden Sie `bake`</translation>
    </message>
    <message>
        <source>%1 takes one name.</source>
        <translation>%1 erwartet einen Namen.</translation>
    </message>
    <message>
        <source>Read at %1.</source>
        <translation>Gelesen: %1.</translation>
    </message>
    <message>
        <source>status --all takes no names.</source>
        <translation>status --all erwartet keine Namen.</translation>
    </message>
    <message>
        <source>%1 (skipped)</source>
        <translation>%1 (übersprungen)</translation>
    </message>
    <message>
        <source>identity export-gids: expected a JSON object of at most 1 MiB on standard input, with identity_type &quot;okta&quot;, api_host, team and groups</source>
        <translation>identity export-gids: Auf der Standardeingabe wird ein JSON-Objekt von höchstens 1 MiB erwartet, mit identity_type &quot;okta&quot;, api_host, team und groups</translation>
    </message>
    <message>
        <source>markers &quot;record&quot; requires a record store. Set `records` in %1, or pass --records.</source>
        <translation>markers &quot;record&quot; erfordert eine Datensatzablage. Setzen Sie `records` in %1 oder übergeben Sie --records.</translation>
    </message>
    <message>
        <source>encryption.project: %1 is not a project with `encryption.recipients`. Correct the path, or add the keys there.</source>
        <translation>encryption.project: %1 ist kein Projekt mit `encryption.recipients`. Korrigieren Sie den Pfad oder tragen Sie die Schlüssel dort ein.</translation>
    </message>
    <message>
        <source>implied</source>
        <translation>implizit</translation>
    </message>
    <message>
        <source>--profile, --user and --ssh-key require the template minimal, standard-aws or standard-aws-posix</source>
        <translation>--profile, --user und --ssh-key erfordern die Vorlage minimal, standard-aws oder standard-aws-posix</translation>
    </message>
    <message>
        <source>--region requires --profile or --from minimal</source>
        <translation>--region erfordert --profile oder --from minimal</translation>
    </message>
    <message>
        <source>There is no record store. Set `records` in %1, or pass --records.</source>
        <translation>Es gibt keine Datensatzablage. Setzen Sie `records` in %1, oder geben Sie --records an.</translation>
    </message>
    <message>
        <source>Cannot evaluate the provider&apos;s region, profile or role. Give its variables values with --var.</source>
        <translation>Region, Profil oder Rolle des Providers lassen sich nicht auswerten. Geben Sie seinen Variablen mit --var Werte.</translation>
    </message>
    <message>
        <source>The store has no records.</source>
        <translation>Die Ablage enthält keine Datensätze.</translation>
    </message>
    <message>
        <source>Deleted the records of estate %1.</source>
        <translation>Die Datensätze des Bestands %1 wurden gelöscht.</translation>
    </message>
    <message>
        <source>The store has no records of estate %1.</source>
        <translation>Die Ablage enthält keine Datensätze des Bestands %1.</translation>
    </message>
    <message>
        <source>It only deletes a file without records. `stateless list-records` shows the files.</source>
        <translation>Der Befehl löscht nur eine Datei ohne Datensätze. `stateless list-records` zeigt die Dateien.</translation>
    </message>
    <message>
        <source>Prints the files instead of writing them.</source>
        <translation>Gibt die Dateien aus, statt sie zu schreiben.</translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation>Es wurde nichts geschrieben.</translation>
    </message>
    <message>
        <source>These files replace %1. They generate the same root modules.</source>
        <translation>Diese Dateien ersetzen %1. Sie erzeugen dieselben Root-Module.</translation>
    </message>
    <message>
        <source>Nothing was deleted.</source>
        <translation>Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>The project is shut down.</source>
        <translation>Das Projekt ist stillgelegt.</translation>
    </message>
    <message>
        <source>Total: %1</source>
        <translation>Summe: %1</translation>
    </message>
    <message>
        <source>Nothing remains in AWS.</source>
        <translation>In AWS bleibt nichts zurück.</translation>
    </message>
    <message>
        <source>It is unknown whether more remains: %1</source>
        <translation>Ob mehr zurückbleibt, ist unbekannt: %1</translation>
    </message>
    <message>
        <source>It changes only files in the project&apos;s directory.</source>
        <translation>Der Befehl ändert nur Dateien im Projektverzeichnis.</translation>
    </message>
    <message>
        <source>Omit it to only edit the YAML, and then run `plan` to see the effect.</source>
        <translation>Lassen Sie die Option weg, um nur das YAML zu ändern, und prüfen Sie die Wirkung mit `plan`.</translation>
    </message>
    <message>
        <source>snapshot delete needs the ID of a snapshot.</source>
        <translation>snapshot delete braucht die ID eines Snapshots.</translation>
    </message>
    <message>
        <source>%1 (root)</source>
        <translation>%1 (Root)</translation>
    </message>
    <message>
        <source>Run `bootstrap` now, and then apply? It shows its plan and asks first.</source>
        <translation>Jetzt `bootstrap` ausführen und danach anwenden? Es zeigt seinen Plan und fragt zuerst.</translation>
    </message>
    <message>
        <source>iam-policy: the project&apos;s buckets are named after its account. Add `account_id` to csis.yaml.</source>
        <translation>iam-policy: Die Buckets des Projekts sind nach seinem Konto benannt. Ergänzen Sie `account_id` in csis.yaml.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; has no account on an instance of this runtime, so the policy covers none yet.</source>
        <translation>„%1“ hat auf keiner Instanz dieser Runtime ein Konto, daher gilt die Richtlinie noch für keine.</translation>
    </message>
    <message>
        <source>Once the project is applied, the policy covers: %1</source>
        <translation>Sobald das Projekt angewendet ist, gilt die Richtlinie für: %1</translation>
    </message>
    <message>
        <source>Print another policy with --runtime %1 for: %2</source>
        <translation>Geben Sie mit --runtime %1 eine weitere Richtlinie aus für: %2</translation>
    </message>
    <message>
        <source>To avoid that, choose another VPC with --vpc.</source>
        <translation>Um das zu vermeiden, wählen Sie mit --vpc eine andere VPC.</translation>
    </message>
    <message>
        <source>Prints the entries, or the names of the files, instead of writing them.</source>
        <translation>Gibt die Einträge oder die Dateinamen aus, statt sie zu schreiben.</translation>
    </message>
    <message>
        <source>--user is required, unless you use --member.</source>
        <translation>--user ist erforderlich, wenn Sie nicht --member verwenden.</translation>
    </message>
    <message>
        <source>--os and --profile require --portable or --member.</source>
        <translation>--os und --profile erfordern --portable oder --member.</translation>
    </message>
    <message>
        <source>--export needs a directory.</source>
        <translation>--export benötigt ein Verzeichnis.</translation>
    </message>
    <message>
        <source>Prints the file instead of writing it.</source>
        <translation>Gibt die Datei aus, statt sie zu schreiben.</translation>
    </message>
    <message>
        <source>This is not a single-file project, so it has no implied values.</source>
        <translation>Dieses Projekt besteht nicht aus einer einzigen Datei und hat daher keine implizierten Werte.</translation>
    </message>
    <message>
        <source>The project has `defaults: %1`, which is the newest.</source>
        <translation>Das Projekt hat `defaults: %1`, die neueste Version.</translation>
    </message>
    <message>
        <source>csis.yaml now has `defaults: 2`. The next apply changes only tags.</source>
        <translation>csis.yaml hat jetzt `defaults: 2`. Das nächste Anwenden ändert nur Tags.</translation>
    </message>
    <message>
        <source>Unless `config` says otherwise, deleting now takes `remove` and leaves a final snapshot.</source>
        <translation>Sofern `config` nichts anderes sagt, erfordert das Löschen jetzt `remove` und hinterlässt einen letzten Snapshot.</translation>
    </message>
    <message>
        <source>Existing users and instances stay as they are. To change that, delete these lines and apply:</source>
        <translation>Vorhandene Benutzer und Instanzen bleiben, wie sie sind. Um das zu ändern, löschen Sie diese Zeilen und wenden Sie das an:</translation>
    </message>
    <message>
        <source>  `admin: true`      takes sudo away from a user</source>
        <translation>  `admin: true`      entzieht einem Benutzer sudo</translation>
    </message>
    <message>
        <source>  `internet: false`  gives an instance internet access; `bootstrap` then removes the endpoints</source>
        <translation>  `internet: false`  gibt einer Instanz Internetzugang; `bootstrap` entfernt dann die Endpunkte</translation>
    </message>
    <message>
        <source>  `home: none`       moves its homes to a volume with backups; run `bootstrap` first</source>
        <translation>  `home: none`       verschiebt ihre Home-Verzeichnisse auf ein Volume mit Backups; führen Sie zuerst `bootstrap` aus</translation>
    </message>
    <message>
        <source>There is no part %1; the last is --part %2.</source>
        <translation>Es gibt keinen Teil %1; der letzte ist --part %2.</translation>
    </message>
    <message>
        <source>IAM allows %1 characters in a policy, so this is a list of %2. Print them one at a time with --part 1 to --part %2, and attach them all.</source>
        <translation>IAM erlaubt %1 Zeichen je Richtlinie, daher ist dies eine Liste von %2. Geben Sie sie einzeln mit --part 1 bis --part %2 aus und hängen Sie alle an.</translation>
    </message>
    <message>
        <source>`validate --account` checks whether you are signed in.</source>
        <translation>`validate --account` prüft, ob Sie angemeldet sind.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not valid here. Leave out spaces and special characters.</source>
        <translation>„%1“ ist hier nicht gültig. Lassen Sie Leer- und Sonderzeichen weg.</translation>
    </message>
    <message>
        <source>sign-in needs the name of a profile.</source>
        <translation>sign-in braucht den Namen eines Profils.</translation>
    </message>
    <message>
        <source>--start-url needs --account and --role.</source>
        <translation>--start-url braucht --account und --role.</translation>
    </message>
    <message>
        <source>The profile %1 is signed in.</source>
        <translation>Das Profil %1 ist angemeldet.</translation>
    </message>
    <message>
        <source>`%1` exited with code %2.</source>
        <translation>`%1` endete mit Code %2.</translation>
    </message>
    <message>
        <source>Signing in needs the AWS CLI, version 2. Install it and try again.</source>
        <translation>Die Anmeldung braucht die AWS CLI, Version 2. Installieren Sie sie und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>The profile %1 does not exist. To create it, give its region.</source>
        <translation>Das Profil %1 existiert nicht. Geben Sie seine Region an, um es anzulegen.</translation>
    </message>
    <message>
        <source>The profile %1 exists with other settings, and was not changed. Choose another name.</source>
        <translation>Das Profil %1 existiert mit anderen Einstellungen und wurde nicht geändert. Wählen Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>Note: %1</source>
        <translation>Hinweis: %1</translation>
    </message>
    <message>
        <source>Summary:</source>
        <translation>Zusammenfassung:</translation>
    </message>
    <message>
        <source>--accept-outdated-records requires --records</source>
        <translation>--accept-outdated-records erfordert --records</translation>
    </message>
    <message>
        <source>see below</source>
        <translation>siehe unten</translation>
    </message>
    <message>
        <source>the old object of a replacement that did not finish</source>
        <translation>das alte Objekt einer nicht abgeschlossenen Ersetzung</translation>
    </message>
    <message>
        <source>Destroy these resources and their data? This cannot be undone. Enter &apos;yes&apos; to continue.</source>
        <translation>Diese Ressourcen und ihre Daten löschen? Das lässt sich nicht rückgängig machen. Geben Sie &apos;yes&apos; ein, um fortzufahren.</translation>
    </message>
    <message>
        <source>Nothing to destroy: no resources of estate %1 were found.</source>
        <translation>Nichts zu löschen: Es wurden keine Ressourcen des Bestands %1 gefunden.</translation>
    </message>
    <message>
        <source>There is nothing to apply, but not everything is in effect. See the summary.</source>
        <translation>Es gibt nichts anzuwenden, aber nicht alles ist wirksam. Siehe die Zusammenfassung.</translation>
    </message>
    <message>
        <source>remove needs a name: `remove NAME`, `remove storage NAME`, `remove instance NAME` or `remove user NAME`.</source>
        <translation>remove benötigt einen Namen: `remove NAME`, `remove storage NAME`, `remove instance NAME` oder `remove user NAME`.</translation>
    </message>
    <message>
        <source>--id needs exactly one name.</source>
        <translation>--id benötigt genau einen Namen.</translation>
    </message>
    <message>
        <source>snapshot restore needs a snapshot ID, and either --as NAME or --in-place.</source>
        <translation>snapshot restore benötigt eine Snapshot-ID und entweder --as NAME oder --in-place.</translation>
    </message>
    <message>
        <source>runtime &apos;%1&apos;: nothing was checked, because not even the account&apos;s identity could be read; sign in, or leave out --account</source>
        <translation>Runtime „%1“: Nichts wurde geprüft, weil nicht einmal die Identität des Kontos lesbar war; melden Sie sich an oder lassen Sie --account weg</translation>
    </message>
    <message>
        <source>Wait for the other run, and run again.</source>
        <translation>Warten Sie auf den anderen Lauf und starten Sie erneut.</translation>
    </message>
    <message>
        <source>Type yes to continue:</source>
        <translation>Geben Sie yes ein, um fortzufahren:</translation>
    </message>
    <message>
        <source>It asks before it stops the instance, and `plan` then shows the rest.</source>
        <translation>Der Befehl fragt, bevor er die Instanz stoppt, und `plan` zeigt dann den Rest.</translation>
    </message>
    <message>
        <source>--wait takes a time such as 30m or 2h, not &apos;%1&apos;.</source>
        <translation>--wait erwartet eine Dauer wie 30m oder 2h, nicht „%1“.</translation>
    </message>
    <message>
        <source>Role %1, declared for: %2</source>
        <translation>Rolle %1, deklariert für: %2</translation>
    </message>
    <message>
        <source>Using the project in %1.</source>
        <translation>Das Projekt in %1 wird verwendet.</translation>
    </message>
    <message>
        <source>the configuration has errors; run `%1`</source>
        <translation>die Konfiguration enthält Fehler; führen Sie `%1` aus</translation>
    </message>
    <message>
        <source>%1/ is empty; run `%2`</source>
        <translation>%1/ ist leer; führen Sie `%2` aus</translation>
    </message>
    <message>
        <source>%1 file(s) under %2/ are out of date; run `%3`</source>
        <translation>%1 Datei(en) unter %2/ sind veraltet; führen Sie `%3` aus</translation>
    </message>
    <message>
        <source>The project is NOT shut down. Run `%1` again to continue.</source>
        <translation>Das Projekt ist NICHT stillgelegt. Führen Sie `%1` erneut aus, um fortzufahren.</translation>
    </message>
    <message>
        <source>Run `%1` to see the values of one.</source>
        <translation>`%1` zeigt die Werte eines Eintrags.</translation>
    </message>
    <message>
        <source>Created %1 from the template %2.</source>
        <translation>%1 wurde aus der Vorlage %2 erstellt.</translation>
    </message>
    <message>
        <source>Using account %1, region %2, %3.</source>
        <translation>Verwendet werden Konto %1, Region %2, %3.</translation>
    </message>
    <message>
        <source>cannot read the project; run `%1`</source>
        <translation>das Projekt ist nicht lesbar; führen Sie `%1` aus</translation>
    </message>
    <message>
        <source>--detailed-exitcode and --dry-run cannot be combined: a dry run plans nothing</source>
        <translation>--detailed-exitcode und --dry-run lassen sich nicht kombinieren: Ein Probelauf plant nichts</translation>
    </message>
    <message>
        <source>cannot load the project; run `%1`</source>
        <translation>das Projekt lässt sich nicht laden; führen Sie `%1` aus</translation>
    </message>
    <message>
        <source>not running; run `%1` first</source>
        <translation>läuft nicht; führen Sie zuerst `%1` aus</translation>
    </message>
    <message>
        <source>Deleted everything in the sandbox.</source>
        <translation>Alles in der Sandbox wurde gelöscht.</translation>
    </message>
    <message>
        <source>The configuration has errors. Run `%1` to see them.</source>
        <translation>Die Konfiguration enthält Fehler. `%1` zeigt sie an.</translation>
    </message>
    <message>
        <source>Applied from another checkout (pull, or run `%1`):</source>
        <translation>Aus einem anderen Checkout angewendet (holen Sie die Änderungen oder führen Sie `%1` aus):</translation>
    </message>
    <message>
        <source>No instance is launched in AWS. To see those in the sandbox, run `%1`.</source>
        <translation>In AWS ist keine Instanz gestartet. `%1` zeigt die Instanzen der Sandbox.</translation>
    </message>
    <message>
        <source>Idle stop and file systems also need `%1`.</source>
        <translation>Leerlaufstopp und Dateisysteme benötigen außerdem `%1`.</translation>
    </message>
    <message>
        <source>The Python program&apos;s module %1 stays as it is, because upgrading it would destroy %2. If nothing uses it, delete its directory and run this command again.</source>
        <translation>Das Modul %1 des Python-Programms bleibt unverändert, weil seine Aktualisierung %2 löschen würde. Wenn nichts es verwendet, löschen Sie sein Verzeichnis und führen Sie diesen Befehl erneut aus.</translation>
    </message>
    <message>
        <source>After the upgrade, an apply makes existing instances require IMDSv2.</source>
        <translation>Nach der Aktualisierung stellt das nächste Anwenden bestehende Instanzen auf IMDSv2 um.</translation>
    </message>
    <message>
        <source>After the upgrade, an apply blocks public access to buckets, turns off their ACLs and removes an undeclared Name tag.</source>
        <translation>Nach der Aktualisierung sperrt das nächste Anwenden den öffentlichen Zugriff auf Buckets, schaltet ihre ACLs ab und entfernt ein nicht deklariertes Tag Name.</translation>
    </message>
    <message>
        <source>The other modules are up to date.</source>
        <translation>Die übrigen Module sind aktuell.</translation>
    </message>
    <message>
        <source>the sandbox is not running; start it with `%1`</source>
        <translation>die Sandbox läuft nicht; starten Sie sie mit `%1`</translation>
    </message>
    <message>
        <source>The next plan adds:</source>
        <translation>Mit dem nächsten Plan kommt hinzu:</translation>
    </message>
    <message>
        <source>Apply these changes? Type yes to continue:</source>
        <translation>Diese Änderungen anwenden? Geben Sie yes ein, um fortzufahren:</translation>
    </message>
    <message>
        <source>Apply these changes? A later plan asks again if it goes beyond them. Type yes to continue:</source>
        <translation>Diese Änderungen anwenden? Geht ein späterer Plan darüber hinaus, wird erneut gefragt. Geben Sie yes ein, um fortzufahren:</translation>
    </message>
    <message>
        <source>done (simulated)</source>
        <translation>erledigt (simuliert)</translation>
    </message>
    <message>
        <source>done</source>
        <translation>fertig</translation>
    </message>
    <message>
        <source>Blocked by the gate: %1</source>
        <translation>Vom Gate blockiert: %1</translation>
    </message>
    <message>
        <source>To allow it, run again with --allow-change %1</source>
        <translation>Um es zu erlauben, wiederholen Sie den Befehl mit --allow-change %1</translation>
    </message>
    <message>
        <source>The files are generated. To see what would change: %1</source>
        <translation>Die Dateien sind erzeugt. Was sich ändern würde, zeigt: %1</translation>
    </message>
    <message>
        <source>The gate allows what is planned. To apply it: %1</source>
        <translation>Das Gate erlaubt, was geplant ist. Zum Anwenden: %1</translation>
    </message>
    <message>
        <source>Not applied: %1. Set apply_storage or apply_instances under `config` to allow it.</source>
        <translation>Nicht angewendet: %1. Setzen Sie apply_storage oder apply_instances unter `config`, um es zu erlauben.</translation>
    </message>
    <message>
        <source>The sandbox keeps running. To stop it: %1</source>
        <translation>Die Sandbox läuft weiter. Zum Beenden: %1</translation>
    </message>
    <message>
        <source>To log in: %1</source>
        <translation>Zum Anmelden: %1</translation>
    </message>
    <message>
        <source>Applying… %1</source>
        <translation>Wird angewendet… %1</translation>
    </message>
    <message>
        <source>replaced</source>
        <translation>ersetzt</translation>
    </message>
    <message>
        <source>no longer managed</source>
        <translation>nicht mehr verwaltet</translation>
    </message>
    <message>
        <source>moved</source>
        <translation>verschoben</translation>
    </message>
    <message>
        <source>not finished</source>
        <translation>nicht abgeschlossen</translation>
    </message>
    <message>
        <source>Files that git ignores are not scanned. To scan them too, pass --include-ignored.</source>
        <translation>Dateien, die git ignoriert, werden nicht geprüft. Mit --include-ignored werden auch sie geprüft.</translation>
    </message>
    <message>
        <source>This root module cannot run in stateless mode yet. Run `%1` to see why.</source>
        <translation>Dieses Root-Modul kann noch nicht im zustandslosen Modus laufen. `%1` nennt den Grund.</translation>
    </message>
    <message>
        <source>No errors, %1 undecided. Run `%2` to decide.</source>
        <translation>Keine Fehler, %1 ungeklärt. Führen Sie zur Klärung `%2` aus.</translation>
    </message>
    <message>
        <source>If you renamed it, run: %1</source>
        <translation>Wenn Sie die Ressource umbenannt haben, führen Sie aus: %1</translation>
    </message>
    <message>
        <source>If you renamed the module, run: %1</source>
        <translation>Wenn Sie das Modul umbenannt haben, führen Sie aus: %1</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>Grund: %1</translation>
    </message>
    <message>
        <source>There are more reasons above.</source>
        <translation>Weitere Gründe stehen oben.</translation>
    </message>
    <message>
        <source>--zone is required. --list-zones shows the choices.</source>
        <translation>--zone ist erforderlich. --list-zones zeigt die Auswahl.</translation>
    </message>
    <message>
        <source>New since your approval:</source>
        <translation>Neu seit Ihrer Freigabe:</translation>
    </message>
    <message>
        <source>There is nothing to apply, but not everything is in effect. See the warnings.</source>
        <translation>Es gibt nichts anzuwenden, aber nicht alles ist wirksam. Beachten Sie die Warnungen.</translation>
    </message>
</context>
<context>
    <name>csis::cloud</name>
    <message>
        <source>there are no credentials</source>
        <translation>es gibt keine Anmeldedaten</translation>
    </message>
    <message>
        <source>; renew the session or the keys of profile &apos;%1&apos;</source>
        <translation>; erneuern Sie die Sitzung oder die Schlüssel des Profils „%1“</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>abgebrochen</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>%1 kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>it is a folder</source>
        <translation>es ist ein Ordner</translation>
    </message>
    <message>
        <source>it is larger than any such file is</source>
        <translation>sie ist größer, als es eine solche Datei je ist</translation>
    </message>
    <message>
        <source>the account has no instance named &apos;%1&apos;</source>
        <translation>das Konto hat keine Instanz namens &apos;%1&apos;</translation>
    </message>
    <message>
        <source>several instances are named &apos;%1&apos; (%2), and the records name none of them</source>
        <translation>mehrere Instanzen heißen &apos;%1&apos; (%2), und die Aufzeichnungen nennen keine davon</translation>
    </message>
    <message>
        <source>no agent of Systems Manager answers for %1</source>
        <translation>kein Agent des Systems Manager antwortet für %1</translation>
    </message>
    <message>
        <source>the command on %1 did not end within %2 s</source>
        <translation>der Befehl auf %1 endete nicht innerhalb von %2 s</translation>
    </message>
    <message>
        <source>the AWS CLI returned no credentials: %1</source>
        <translation>die AWS CLI hat keine Zugangsdaten geliefert: %1</translation>
    </message>
    <message>
        <source>status %1</source>
        <translation>Status %1</translation>
    </message>
    <message>
        <source>%1: the response has too many pages</source>
        <translation>%1: die Antwort hat zu viele Seiten</translation>
    </message>
    <message>
        <source>The state bucket&apos;s name %1 is a placeholder that S3 does not accept. Choose a name of your own for `bucket`.</source>
        <translation>Der Name %1 des Zustands-Buckets ist ein Platzhalter, den S3 nicht annimmt. Wählen Sie für `bucket` einen eigenen Namen.</translation>
    </message>
    <message>
        <source>Cannot access the state bucket (%1). If another account owns that name, choose a different one.</source>
        <translation>Kein Zugriff auf den Zustands-Bucket (%1). Gehört der Name einem anderen Konto, wählen Sie einen anderen.</translation>
    </message>
    <message>
        <source>AWS bills interface endpoints by the hour, and they carry the SSM traffic of the whole VPC. Use --no-endpoints to skip them.</source>
        <translation>AWS berechnet Schnittstellenendpunkte pro Stunde, und der SSM-Verkehr der ganzen VPC läuft über sie. --no-endpoints lässt sie weg.</translation>
    </message>
    <message>
        <source>it is not a regular file</source>
        <translation>es ist keine reguläre Datei</translation>
    </message>
    <message>
        <source>profile &apos;%1&apos; assumes its role with keys from the environment, but none are set</source>
        <translation>Profil „%1“ übernimmt seine Rolle mit Schlüsseln aus der Umgebung, es sind aber keine gesetzt</translation>
    </message>
    <message>
        <source>profile &apos;%1&apos; assumes its role with its own keys, but the secret key is missing</source>
        <translation>Profil „%1“ übernimmt seine Rolle mit eigenen Schlüsseln, der geheime Schlüssel fehlt aber</translation>
    </message>
    <message>
        <source>profile &apos;%1&apos; cannot assume its role: %2</source>
        <translation>Profil „%1“ kann seine Rolle nicht übernehmen: %2</translation>
    </message>
    <message>
        <source>profile &apos;%1&apos;: its credential_process gave no keys (%2)</source>
        <translation>Profil „%1“: sein credential_process gab keine Schlüssel (%2)</translation>
    </message>
    <message>
        <source>it names no program</source>
        <translation>es nennt kein Programm</translation>
    </message>
    <message>
        <source>it ended with %1</source>
        <translation>es endete mit %1</translation>
    </message>
    <message>
        <source>it printed none</source>
        <translation>es gab keine aus</translation>
    </message>
    <message>
        <source>the session of profile &apos;%1&apos; %2; run aws sso login --profile %1</source>
        <translation>die Sitzung des Profils „%1“ %2; führen Sie aws sso login --profile %1 aus</translation>
    </message>
    <message>
        <source>has not begun</source>
        <translation>hat nicht begonnen</translation>
    </message>
    <message>
        <source>the SSO token of profile &apos;%1&apos; must be refreshed, which requires the AWS CLI 2.9 or later</source>
        <translation>das SSO-Token von Profil „%1“ muss erneuert werden; das erfordert die AWS CLI ab 2.9</translation>
    </message>
    <message>
        <source>has ended</source>
        <translation>ist zu Ende</translation>
    </message>
    <message>
        <source>the session of profile &apos;%1&apos; gives no keys for role %2 of account %3 (status %4)</source>
        <translation>die Sitzung des Profils „%1“ gibt keine Schlüssel für Rolle %2 des Kontos %3 (Status %4)</translation>
    </message>
    <message>
        <source>cannot decrypt `%1`; set CSIS_CONFIG_IDENTITY to a matching age identity</source>
        <translation>`%1` lässt sich nicht entschlüsseln; setzen Sie CSIS_CONFIG_IDENTITY auf eine passende age-Identität</translation>
    </message>
    <message>
        <source>signing in with a web identity requires the AWS CLI 2.9 or later</source>
        <translation>die Anmeldung mit einer Web-Identität erfordert die AWS CLI ab 2.9</translation>
    </message>
    <message>
        <source>; container and instance roles require the AWS CLI 2.9 or later</source>
        <translation>; Container- und Instanzrollen erfordern die AWS CLI ab 2.9</translation>
    </message>
    <message>
        <source>keys carry no expiry</source>
        <translation>Schlüssel tragen kein Ende</translation>
    </message>
    <message>
        <source>the AWS CLI looks for a web identity, container or instance role (no expiry readable)</source>
        <translation>die AWS CLI sucht eine Web-Identität, Container- oder Instanzrolle (Ablaufzeit nicht lesbar)</translation>
    </message>
    <message>
        <source>%1 has no VPC. Create one with `aws ec2 create-default-vpc`.</source>
        <translation>%1 hat keine VPC. Erstellen Sie eine mit `aws ec2 create-default-vpc`.</translation>
    </message>
    <message>
        <source>Select a VPC of %1 with --vpc: %2</source>
        <translation>Wählen Sie mit --vpc eine VPC in %1: %2</translation>
    </message>
    <message>
        <source>%1 has no subnets. Create one, or select another VPC with --vpc.</source>
        <translation>%1 hat keine Subnetze. Erstellen Sie eines oder wählen Sie mit --vpc eine andere VPC.</translation>
    </message>
    <message>
        <source>Profile &apos;%1&apos; does not exist. Create it with `aws configure sso --profile %1`.</source>
        <translation>Profil „%1“ existiert nicht. Erstellen Sie es mit `aws configure sso --profile %1`.</translation>
    </message>
    <message>
        <source>Profile &apos;%1&apos; has no region. Specify one with --region.</source>
        <translation>Profil „%1“ hat keine Region. Geben Sie eine mit --region an.</translation>
    </message>
    <message>
        <source>the parameter&apos;s value is not an AMI ID</source>
        <translation>der Wert des Parameters ist keine AMI-ID</translation>
    </message>
    <message>
        <source>no available AMI matches in %1</source>
        <translation>in %1 ist kein passendes AMI verfügbar</translation>
    </message>
    <message>
        <source>instance %1, recorded for &apos;%2&apos;, does not exist in this account and region</source>
        <translation>die für „%2“ erfasste Instanz %1 existiert in diesem Konto und dieser Region nicht</translation>
    </message>
    <message>
        <source>Volume %1 is %2 (instance %3). Unmount and detach it, then run again.</source>
        <translation>Volume %1 ist %2 (Instanz %3). Hängen Sie es aus, trennen Sie es und wiederholen Sie den Lauf.</translation>
    </message>
    <message>
        <source>No volume has been restored from snapshot %1 yet, so it is kept. Apply the plan first.</source>
        <translation>Aus Snapshot %1 wurde noch kein Volume wiederhergestellt, daher bleibt er erhalten. Wenden Sie zuerst den Plan an.</translation>
    </message>
    <message>
        <source>Snapshot %1 failed (%2). The volume is untouched; run again to retry.</source>
        <translation>Snapshot %1 ist fehlgeschlagen (%2). Das Volume ist unverändert; wiederholen Sie den Lauf.</translation>
    </message>
    <message>
        <source>Snapshot %1: %2</source>
        <translation>Snapshot %1: %2</translation>
    </message>
    <message>
        <source>Instance %1 is %2</source>
        <translation>Instanz %1 ist %2</translation>
    </message>
    <message>
        <source>Instance %1 did not stop within 15 minutes. Stop it in the AWS console, then run again.</source>
        <translation>Instanz %1 wurde nicht innerhalb von 15 Minuten gestoppt. Stoppen Sie sie in der AWS-Konsole und wiederholen Sie den Lauf.</translation>
    </message>
    <message>
        <source>Objects in bucket %1 reappear after they are deleted. Stop whatever writes to it, then run again.</source>
        <translation>In Bucket %1 erscheinen gelöschte Objekte erneut. Beenden Sie alle Schreibzugriffe und wiederholen Sie den Lauf.</translation>
    </message>
    <message>
        <source>Cannot delete %1 from bucket %2: %3</source>
        <translation>%1 lässt sich nicht aus Bucket %2 löschen: %3</translation>
    </message>
    <message>
        <source>Objects deleted from %1: %2</source>
        <translation>Aus %1 gelöschte Objekte: %2</translation>
    </message>
    <message>
        <source>the list of file systems has too many pages</source>
        <translation>die Liste der Dateisysteme hat zu viele Seiten</translation>
    </message>
    <message>
        <source>This project uses endpoints that it did not create: %1. If their owner removes them, run bootstrap again.</source>
        <translation>Dieses Projekt verwendet Endpunkte, die es nicht erstellt hat: %1. Wenn ihr Besitzer sie entfernt, führen Sie bootstrap erneut aus.</translation>
    </message>
    <message>
        <source>The instance profile or the security group is still used by %1. Remove the project&apos;s instances and file systems first.</source>
        <translation>Das Instanzprofil oder die Sicherheitsgruppe wird noch von %1 verwendet. Entfernen Sie zuerst die Instanzen und Dateisysteme des Projekts.</translation>
    </message>
    <message>
        <source>Other instances in %1 may rely on the endpoints for SSM and S3: %2. If they belong to another project, run its bootstrap afterward.</source>
        <translation>Andere Instanzen in %1 benötigen möglicherweise die Endpunkte für SSM und S3: %2. Wenn sie zu einem anderen Projekt gehören, führen Sie danach dessen bootstrap aus.</translation>
    </message>
    <message>
        <source>Trying again for up to 15 minutes: %1</source>
        <translation>Neue Versuche für bis zu 15 Minuten: %1</translation>
    </message>
    <message>
        <source>Cannot create a temporary directory: %1</source>
        <translation>Temporäres Verzeichnis kann nicht erstellt werden: %1</translation>
    </message>
    <message>
        <source>Instance %1 did not start and is %2. AWS gives this reason: %3</source>
        <translation>Die Instanz %1 wurde nicht gestartet und hat den Zustand %2. AWS nennt diesen Grund: %3</translation>
    </message>
    <message>
        <source>Instance %1 did not start within 15 minutes. Check it in the AWS console.</source>
        <translation>Die Instanz %1 ist nicht innerhalb von 15 Minuten gestartet. Prüfen Sie sie in der AWS-Konsole.</translation>
    </message>
    <message>
        <source>%1 is left: %2</source>
        <translation>%1 bleibt zurück: %2</translation>
    </message>
    <message>
        <source>%1 does not exist in %2</source>
        <translation>%1 existiert nicht in %2</translation>
    </message>
    <message>
        <source>`api_host` must be an Okta address, such as https://example.pam.okta.com</source>
        <translation>`api_host` muss eine Okta-Adresse sein, etwa https://example.pam.okta.com</translation>
    </message>
    <message>
        <source>set OKTAPAM_KEY and OKTAPAM_SECRET to the API key of an Okta service user</source>
        <translation>setzen Sie OKTAPAM_KEY und OKTAPAM_SECRET auf den API-Schlüssel eines Okta-Dienstbenutzers</translation>
    </message>
    <message>
        <source>Okta&apos;s response has no token</source>
        <translation>die Antwort von Okta enthält kein Token</translation>
    </message>
    <message>
        <source>Okta responded to %1 with HTTP %2</source>
        <translation>Okta hat auf %1 mit HTTP %2 geantwortet</translation>
    </message>
    <message>
        <source>; check the API key and the role of its service user</source>
        <translation>; prüfen Sie den API-Schlüssel und die Rolle seines Dienstbenutzers</translation>
    </message>
    <message>
        <source>Okta&apos;s response for %1 is not a complete list</source>
        <translation>die Antwort von Okta für %1 ist keine vollständige Liste</translation>
    </message>
    <message>
        <source>the service user sees no project; give it a resource administrator&apos;s role</source>
        <translation>der Dienstbenutzer sieht kein Projekt; geben Sie ihm die Rolle eines Ressourcenadministrators</translation>
    </message>
    <message>
        <source>the response has too many pages</source>
        <translation>die Antwort hat zu viele Seiten</translation>
    </message>
    <message>
        <source>only AWS&apos;s commercial regions are supported</source>
        <translation>nur die kommerziellen Regionen von AWS werden unterstützt</translation>
    </message>
    <message>
        <source>the Price List has no instances in this region</source>
        <translation>die Preisliste enthält keine Instanzen in dieser Region</translation>
    </message>
    <message>
        <source>Cannot fetch the prices of %1: %2</source>
        <translation>Die Preise von %1 können nicht abgerufen werden: %2</translation>
    </message>
    <message>
        <source>Cannot cache the prices of %1: %2</source>
        <translation>Die Preise von %1 können nicht zwischengespeichert werden: %2</translation>
    </message>
    <message>
        <source>Okta has no group &apos;%1&apos;. Create it there, or give the group a `gid`.</source>
        <translation>Okta hat keine Gruppe &apos;%1&apos;. Legen Sie sie dort an oder geben Sie der Gruppe eine `gid`.</translation>
    </message>
    <message>
        <source>Okta&apos;s group &apos;%1&apos; has no unix_gid. Set it there, or give the group a `gid`.</source>
        <translation>Die Okta-Gruppe &apos;%1&apos; hat keine unix_gid. Setzen Sie sie dort oder geben Sie der Gruppe eine `gid`.</translation>
    </message>
    <message>
        <source>The account has no default subnet in %1. Set `availability_zone` to another zone, or specify a `subnet_id`.</source>
        <translation>Das Konto hat in %1 kein Standardsubnetz. Setzen Sie `availability_zone` auf eine andere Zone, oder geben Sie eine `subnet_id` an.</translation>
    </message>
    <message>
        <source>The role %1 is kept, because the backups or the schedule of %2 need it.</source>
        <translation>Die Rolle %1 bleibt erhalten, weil die Sicherungen oder der Zeitplan von %2 sie brauchen.</translation>
    </message>
    <message>
        <source>%1. Command %2 may still run, because cancelling it failed: %3</source>
        <translation>%1. Der Befehl %2 kann noch laufen, weil der Abbruch fehlschlug: %3</translation>
    </message>
    <message>
        <source>%1: the response is not JSON</source>
        <translation>%1: Die Antwort ist kein JSON</translation>
    </message>
    <message>
        <source>Instances in %1 have no internet access without `internet: true`. Amazon Linux installs packages through the S3 endpoint; other distributions need a NAT gateway.</source>
        <translation>Instanzen in %1 haben ohne `internet: true` keinen Internetzugang. Amazon Linux installiert Pakete über den S3-Endpunkt; andere Distributionen benötigen ein NAT-Gateway.</translation>
    </message>
    <message>
        <source>The S3 endpoint changes the route table %1, which other instances use: %2. Their open connections to S3 will break, and bucket policies that allow their public addresses will no longer match.</source>
        <translation>Der S3-Endpunkt ändert die Routing-Tabelle %1, die andere Instanzen nutzen: %2. Deren offene Verbindungen zu S3 brechen ab, und Bucket-Richtlinien, die ihre öffentlichen Adressen erlauben, greifen nicht mehr.</translation>
    </message>
    <message>
        <source>EC2 lists no primary network interface for %1</source>
        <translation>EC2 nennt keine primäre Netzwerkschnittstelle für %1</translation>
    </message>
    <message>
        <source>EC2 has not switched the public address of %1 after two minutes. Apply again.</source>
        <translation>EC2 hat die öffentliche Adresse von %1 nach zwei Minuten nicht umgestellt. Wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>the state bucket</source>
        <translation>der Zustands-Bucket</translation>
    </message>
    <message>
        <source>the roles</source>
        <translation>die Rollen</translation>
    </message>
    <message>
        <source>the instances, their routes and quotas</source>
        <translation>die Instanzen, ihre Routen und Kontingente</translation>
    </message>
    <message>
        <source>the routes</source>
        <translation>die Routen</translation>
    </message>
    <message>
        <source>the zone&apos;s instance types</source>
        <translation>die Instanztypen der Zone</translation>
    </message>
    <message>
        <source>the vCPU quotas</source>
        <translation>die vCPU-Kontingente</translation>
    </message>
    <message>
        <source>Subnet %1 has no route to an internet gateway, so a public address is of no use to %2. Choose another subnet, or set `internet: false`.</source>
        <translation>Subnetz %1 hat keine Route zu einem Internet-Gateway, daher nützt %2 eine öffentliche Adresse nichts. Wählen Sie ein anderes Subnetz oder setzen Sie `internet: false`.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; has the type %2, which AWS does not offer in %3.</source>
        <translation>Instanz „%1“ hat den Typ %2, den AWS in %3 nicht anbietet.</translation>
    </message>
    <message>
        <source>Choose another `machine_type`.</source>
        <translation>Wählen Sie einen anderen `machine_type`.</translation>
    </message>
    <message>
        <source>Choose another `machine_type`, or move the project to one of these zones before it has a volume: %1.</source>
        <translation>Wählen Sie einen anderen `machine_type` oder verlegen Sie das Projekt in eine dieser Zonen, bevor es ein Volume hat: %1.</translation>
    </message>
    <message>
        <source>the response has no quota</source>
        <translation>die Antwort enthält kein Kontingent</translation>
    </message>
    <message>
        <source>The instances need %1 more vCPUs of the quota &quot;%2&quot;, but it allows %3 and %4 are in use. Stop other instances, or run `aws service-quotas request-service-quota-increase --region %5 --service-code ec2 --quota-code %6 --desired-value %7` and wait for the approval.</source>
        <translation>Die Instanzen benötigen %1 weitere vCPUs des Kontingents „%2“, aber es erlaubt %3, und %4 sind belegt. Stoppen Sie andere Instanzen oder führen Sie `aws service-quotas request-service-quota-increase --region %5 --service-code ec2 --quota-code %6 --desired-value %7` aus und warten Sie auf die Genehmigung.</translation>
    </message>
    <message>
        <source>the policies of the roles</source>
        <translation>die Richtlinien der Rollen</translation>
    </message>
    <message>
        <source>Volume %1 was not detached within 10 minutes. Stop instance %2, and apply again.</source>
        <translation>Das Volume %1 wurde nicht innerhalb von 10 Minuten getrennt. Stoppen Sie die Instanz %2 und wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>the policy %1</source>
        <translation>die Richtlinie %1</translation>
    </message>
    <message>
        <source>access to s3://%1</source>
        <translation>der Zugriff auf s3://%1</translation>
    </message>
    <message>
        <source>New volumes are encrypted with the key %1. If it is customer managed, you need permission to use it, or AWS drops each volume after accepting it.</source>
        <translation>Neue Volumes werden mit dem Schlüssel %1 verschlüsselt. Ist er kundenverwaltet, müssen Sie ihn verwenden dürfen, sonst verwirft AWS jedes Volume nach der Annahme.</translation>
    </message>
    <message>
        <source>the route to Systems Manager, because another account owns subnet %1</source>
        <translation>die Route zu Systems Manager, weil das Subnetz %1 einem anderen Konto gehört</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; could not install its packages, because it has no public address and subnet %2 has no NAT gateway. Set `internet: true`, choose another subnet, or use Amazon Linux.</source>
        <translation>Die Instanz „%1“ könnte ihre Pakete nicht installieren, weil sie keine öffentliche Adresse und das Subnetz %2 kein NAT-Gateway hat. Setzen Sie `internet: true`, wählen Sie ein anderes Subnetz oder verwenden Sie Amazon Linux.</translation>
    </message>
    <message>
        <source>The budget was not checked: %1</source>
        <translation>Das Budget wurde nicht geprüft: %1</translation>
    </message>
    <message>
        <source>The endpoints are kept, because another project has instances in %1. `%2` removes them anyway.</source>
        <translation>Die Endpunkte bleiben erhalten, weil ein anderes Projekt Instanzen in %1 hat. `%2` entfernt sie trotzdem.</translation>
    </message>
    <message>
        <source>The state bucket %1 does not exist. For a new project, run `%2`. Otherwise check its name and the account.</source>
        <translation>Der Zustands-Bucket %1 existiert nicht. Führen Sie bei einem neuen Projekt `%2` aus. Prüfen Sie andernfalls seinen Namen und das Konto.</translation>
    </message>
    <message>
        <source>These roles do not exist: %1. Run `%2`.</source>
        <translation>Diese Rollen existieren nicht: %1. Führen Sie `%2` aus.</translation>
    </message>
    <message>
        <source>Nobody could log in to %1, because subnet %2 has no route to Systems Manager. Run `%3` to create endpoints, or set `internet: true`.</source>
        <translation>Niemand könnte sich bei %1 anmelden, weil Subnetz %2 keine Route zu Systems Manager hat. Erstellen Sie mit `%3` Endpunkte oder setzen Sie `internet: true`.</translation>
    </message>
    <message>
        <source>AWS does not have this `monthly_budget` and `budget_email` yet. Run `%1`.</source>
        <translation>AWS hat diese Werte von `monthly_budget` und `budget_email` noch nicht. Führen Sie `%1` aus.</translation>
    </message>
    <message>
        <source>The project&apos;s buckets are named after its account, but csis.yaml has no `account_id`. Add it, or run `%1`, which does.</source>
        <translation>Die Buckets des Projekts sind nach seinem Konto benannt, aber csis.yaml hat keine `account_id`. Ergänzen Sie sie oder führen Sie `%1` aus, das dies erledigt.</translation>
    </message>
    <message>
        <source>`access` does not change the role %1, which `bootstrap` did not create. Give its owner the output of `%2`.</source>
        <translation>`access` ändert die Rolle %1 nicht, weil `bootstrap` sie nicht erstellt hat. Geben Sie ihrem Eigentümer die Ausgabe von `%2`.</translation>
    </message>
    <message>
        <source>The role %1 lacks %2. Run `%3`.</source>
        <translation>Der Rolle %1 fehlt %2. Führen Sie `%3` aus.</translation>
    </message>
    <message>
        <source>The role %1 does not match %2. Run `%3`.</source>
        <translation>Die Rolle %1 entspricht nicht %2. Führen Sie `%3` aus.</translation>
    </message>
    <message>
        <source>The role %1 still has access to s3://%2. Run `%3` to take it away.</source>
        <translation>Die Rolle %1 hat noch Zugriff auf s3://%2. Führen Sie `%3` aus, um ihn zu entziehen.</translation>
    </message>
    <message>
        <source>The instance role cannot be read, so `%1` may not be in effect.</source>
        <translation>Die Instanzrolle kann nicht gelesen werden, daher ist `%1` möglicherweise nicht wirksam.</translation>
    </message>
    <message>
        <source>The state bucket %1 does not exist. If this project is not new, check its name and the account.</source>
        <translation>Der Zustands-Bucket %1 existiert nicht. Wenn dieses Projekt nicht neu ist, prüfen Sie seinen Namen und das Konto.</translation>
    </message>
    <message>
        <source>These roles do not exist yet: %1.</source>
        <translation>Diese Rollen existieren noch nicht: %1.</translation>
    </message>
    <message>
        <source>Nobody could log in to %1, because their subnet has no route to Systems Manager. Preparing the account creates endpoints for that. Or set `internet: true`.</source>
        <translation>Niemand könnte sich bei %1 anmelden, weil das Subnetz keine Route zu Systems Manager hat. Das Vorbereiten des Kontos erstellt dafür Endpunkte. Oder setzen Sie `internet: true`.</translation>
    </message>
    <message>
        <source>The instances need more vCPUs than the quota “%1” allows. Stop other instances, or request %2 in Service Quotas and wait for the approval.</source>
        <translation>Die Instanzen brauchen mehr vCPUs, als das Kontingent „%1“ erlaubt. Stoppen Sie andere Instanzen, oder beantragen Sie %2 in Service Quotas und warten Sie auf die Genehmigung.</translation>
    </message>
    <message>
        <source>AWS does not have this `monthly_budget` and `budget_email` yet.</source>
        <translation>AWS hat diese Werte von `monthly_budget` und `budget_email` noch nicht.</translation>
    </message>
    <message>
        <source>The project&apos;s buckets are named after its account. Preparing the account adds its ID to csis.yaml.</source>
        <translation>Die Buckets des Projekts sind nach seinem Konto benannt. Das Vorbereiten des Kontos trägt dessen ID in csis.yaml ein.</translation>
    </message>
    <message>
        <source>`access` does not change the role %1, which this project did not create. Give its owner the policy.</source>
        <translation>`access` ändert die Rolle %1 nicht, weil dieses Projekt sie nicht erstellt hat. Geben Sie ihrem Eigentümer die Richtlinie.</translation>
    </message>
    <message>
        <source>The role %1 lacks %2.</source>
        <translation>Der Rolle %1 fehlt %2.</translation>
    </message>
    <message>
        <source>The role %1 does not match %2.</source>
        <translation>Die Rolle %1 passt nicht zu %2.</translation>
    </message>
    <message>
        <source>The role %1 still has access to s3://%2.</source>
        <translation>Die Rolle %1 hat noch Zugriff auf s3://%2.</translation>
    </message>
    <message>
        <source>Your AWS session for the profile %1 has ended.</source>
        <translation>Ihre AWS-Sitzung für das Profil %1 ist abgelaufen.</translation>
    </message>
</context>
<context>
    <name>csis::config</name>
    <message>
        <source>`%1` is encrypted in a form that generated files do not have; write a plain number, true or false, or the choice as it is listed, and encrypt that</source>
        <translation>`%1` ist in einer Form verschlüsselt, die erzeugte Dateien nicht haben; eine einfache Zahl, true oder false oder die Auswahl so schreiben, wie sie gelistet ist, und das verschlüsseln</translation>
    </message>
    <message>
        <source>this one counts</source>
        <translation>diese zählt</translation>
    </message>
    <message>
        <source>This one has no name.</source>
        <translation>Dieser Eintrag hat keinen Namen.</translation>
    </message>
    <message>
        <source>first declared here</source>
        <translation>zuerst hier deklariert</translation>
    </message>
    <message>
        <source>the default so far</source>
        <translation>der bisherige Vorgabewert</translation>
    </message>
    <message>
        <source>`%1` must be a list of entries</source>
        <translation>`%1` muss eine Liste von Einträgen sein</translation>
    </message>
    <message>
        <source>in use by &apos;%1&apos;</source>
        <translation>von „%1“ gebraucht</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is a root group too</source>
        <translation>auch „%1“ ist eine Wurzelgruppe</translation>
    </message>
    <message>
        <source>runtime &apos;%1&apos; has no `networking`: nothing is known of its subnets and security groups</source>
        <translation>Laufzeit „%1“ hat kein `networking`: von ihren Subnetzen und Sicherheitsgruppen ist nichts bekannt</translation>
    </message>
    <message>
        <source>image &apos;%1&apos; has the name of an OS builder; references mean the image</source>
        <translation>Image „%1“ heißt wie ein System-Builder; Verweise meinen das Image</translation>
    </message>
    <message>
        <source>&apos;%1&apos; has no runtime; `runtimes` needs at least one entry</source>
        <translation>„%1“ hat keine Laufzeit; `runtimes` braucht mindestens einen Eintrag</translation>
    </message>
    <message>
        <source>every entry of `%1` needs one</source>
        <translation>jeder Eintrag von `%1` braucht einen</translation>
    </message>
    <message>
        <source> (%1: names are compared in lower case, with spaces as underscores)</source>
        <translation> (%1: Namen werden in Kleinbuchstaben verglichen, Leerzeichen als Unterstriche)</translation>
    </message>
    <message>
        <source>`%1` is not read in %2/</source>
        <translation>`%1` wird in %2/ nicht gelesen</translation>
    </message>
    <message>
        <source>Rename to &apos;%1&apos;</source>
        <translation>In „%1“ umbenennen</translation>
    </message>
    <message>
        <source>; such a list belongs in %1/</source>
        <translation>; eine solche Liste gehört nach %1/</translation>
    </message>
    <message>
        <source>; did you mean &apos;%1&apos;?</source>
        <translation>; meinten Sie „%1“?</translation>
    </message>
    <message>
        <source>Overlay %1: %2 &apos;%3&apos; is not declared, so there is nothing to undeclare</source>
        <translation>Overlay %1: %2 „%3“ ist nicht deklariert, also gibt es nichts zurückzunehmen</translation>
    </message>
    <message>
        <source>--undeclare: %1 &apos;%2&apos; is not declared</source>
        <translation>--undeclare: %1 „%2“ ist nicht deklariert</translation>
    </message>
    <message>
        <source> Did you mean &apos;%1&apos;?</source>
        <translation> Meinten Sie „%1“?</translation>
    </message>
    <message>
        <source>Write &apos;%1&apos;</source>
        <translation>„%1“ schreiben</translation>
    </message>
    <message>
        <source>%1 &apos;%2&apos; has two runtimes with image builder &apos;%3&apos;; each needs another</source>
        <translation>%1 „%2“ hat zwei Laufzeiten mit dem Image-Builder „%3“; jede braucht einen anderen</translation>
    </message>
    <message>
        <source>the first one</source>
        <translation>die erste</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos; attaches storage &apos;%2&apos; twice; this one is replaced by the later one</source>
        <translation>Instanz „%1“ hängt Speicher „%2“ zweimal an; dieser Eintrag wird vom späteren ersetzt</translation>
    </message>
    <message>
        <source>YAML file %1 does not contain a top-level dictionary</source>
        <translation>die YAML-Datei %1 enthält oben keine Zuordnung</translation>
    </message>
    <message>
        <source>Path is not a directory: %1</source>
        <translation>der Pfad ist kein Ordner: %1</translation>
    </message>
    <message>
        <source>Path does not exist: %1</source>
        <translation>den Pfad gibt es nicht: %1</translation>
    </message>
    <message>
        <source>config: the key &apos;%1&apos; is reserved; choose another</source>
        <translation>config: der Schlüssel „%1“ ist vorbehalten; wählen Sie einen anderen</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>verschlüsselt</translation>
    </message>
    <message>
        <source>environment variable %1 on this computer</source>
        <translation>Umgebungsvariable %1 dieses Rechners</translation>
    </message>
    <message>
        <source>built in: %1</source>
        <translation>eingebaut: %1</translation>
    </message>
    <message>
        <source>default of `%1`</source>
        <translation>Vorgabe von `%1`</translation>
    </message>
    <message>
        <source> → encrypted</source>
        <translation> → verschlüsselt</translation>
    </message>
    <message>
        <source>an encrypted value is in this text, and `%1` has to be readable in generated files</source>
        <translation>in diesem Text steht ein verschlüsselter Wert, und `%1` muss in erzeugten Dateien lesbar sein</translation>
    </message>
    <message>
        <source>%1 is not in the tree any more</source>
        <translation>%1 ist nicht mehr im Baum</translation>
    </message>
    <message>
        <source>It needs a name</source>
        <translation>Es braucht einen Namen</translation>
    </message>
    <message>
        <source>The name %1 is taken</source>
        <translation>Der Name %1 ist vergeben</translation>
    </message>
    <message>
        <source>Overlay %1: `undeclare` of %2 &apos;%3&apos; must be true or false</source>
        <translation>Overlay %1: `undeclare` von %2 „%3“ muss true oder false sein</translation>
    </message>
    <message>
        <source>`config:` appears in two files: the one in %1 replaces this one; their keys are not merged</source>
        <translation>`config:` steht in zwei Dateien: der Eintrag in %1 ersetzt diesen; die Schlüssel werden nicht zusammengeführt</translation>
    </message>
    <message>
        <source>`%1` appears in two files: the one in %2 replaces this one</source>
        <translation>`%1` steht in zwei Dateien: der Eintrag in %2 ersetzt diesen</translation>
    </message>
    <message>
        <source>&apos;%1&apos; has no type.</source>
        <translation>„%1“ hat keinen Typ.</translation>
    </message>
    <message>
        <source>tf-aws is only a base type. Use tf-aws-ebs, tf-aws-efs or tf-aws-s3.</source>
        <translation>tf-aws ist nur ein Basistyp. Verwenden Sie tf-aws-ebs, tf-aws-efs oder tf-aws-s3.</translation>
    </message>
    <message>
        <source>`id` is missing: set it to a name for the project</source>
        <translation>`id` fehlt: tragen Sie einen Namen für das Projekt ein</translation>
    </message>
    <message>
        <source>runtime &apos;%1&apos; names %2 additional security groups; at most five are allowed</source>
        <translation>Laufzeit „%1“ nennt %2 zusätzliche Sicherheitsgruppen; erlaubt sind höchstens fünf</translation>
    </message>
    <message>
        <source>: the images form a cycle, %1</source>
        <translation>: die Images bilden einen Zyklus, %1</translation>
    </message>
    <message>
        <source>%1: `%2` must be a list of entries</source>
        <translation>%1: `%2` muss eine Liste von Einträgen sein</translation>
    </message>
    <message>
        <source>`base_images` in an overlay is ignored; a base image is an entry of `os_builders` in cfg/</source>
        <translation>`base_images` wird in einem Overlay ignoriert; ein Basis-Image ist ein Eintrag von `os_builders` in cfg/</translation>
    </message>
    <message>
        <source>this value comes from the environment (%1) and may differ on another computer</source>
        <translation>dieser Wert stammt aus der Umgebung (%1) und kann auf einem anderen Computer abweichen</translation>
    </message>
    <message>
        <source>`%1` has no type &apos;%2&apos;</source>
        <translation>`%1` hat keinen Typ &apos;%2&apos;</translation>
    </message>
    <message>
        <source>&apos;%1&apos; and &apos;%2&apos; are both the default of `%3`. Remove `is_default` from one.</source>
        <translation>&apos;%1&apos; und &apos;%2&apos; sind beide der Standard von `%3`. Entfernen Sie `is_default` bei einem.</translation>
    </message>
    <message>
        <source>The alias &apos;%1&apos; is already used by &apos;%2&apos;.</source>
        <translation>Der Alias &apos;%1&apos; wird bereits von &apos;%2&apos; verwendet.</translation>
    </message>
    <message>
        <source>Runtime &apos;%1&apos; has no subnets. Add one under `subnets`.</source>
        <translation>Die Runtime &apos;%1&apos; hat keine Subnetze. Fügen Sie eines unter `subnets` hinzu.</translation>
    </message>
    <message>
        <source>runtime &apos;%1&apos;: `subnet_id: default` selects a zone&apos;s subnet in the default VPC. Specify a subnet ID, or use it with `network: default`, `is_default: true` and the default `availability_zone`.</source>
        <translation>Runtime &apos;%1&apos;: `subnet_id: default` wählt das Subnetz einer Zone in der Standard-VPC. Geben Sie eine Subnetz-ID an, oder verwenden Sie es mit `network: default`, `is_default: true` und der Standardzone als `availability_zone`.</translation>
    </message>
    <message>
        <source>`%1` has two entries named &apos;%2&apos;. Names are compared in lowercase, with spaces as underscores.</source>
        <translation>`%1` hat zwei Einträge namens &apos;%2&apos;. Namen werden kleingeschrieben verglichen, mit Unterstrichen statt Leerzeichen.</translation>
    </message>
    <message>
        <source>An overlay cannot contain %1. It accepts %2.</source>
        <translation>Ein Overlay darf %1 nicht enthalten. Erlaubt sind %2.</translation>
    </message>
    <message>
        <source>--undeclare does not know the kind &apos;%1&apos;. It accepts %2.</source>
        <translation>--undeclare kennt die Art &apos;%1&apos; nicht. Erlaubt sind %2.</translation>
    </message>
    <message>
        <source>%1 is written in braces. Put each top-level key on a line of its own.</source>
        <translation>%1 ist in geschweiften Klammern geschrieben. Setzen Sie jeden Schlüssel der obersten Ebene in eine eigene Zeile.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; has no `type`, and `%2` has no default.</source>
        <translation>&apos;%1&apos; hat keinen `type`, und `%2` hat keinen Standard.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; attaches storage &apos;%2&apos;, which is not declared</source>
        <translation>Die Instanz „%1“ bindet den Speicher &apos;%2&apos; ein, der nicht deklariert ist</translation>
    </message>
    <message>
        <source>%1 has no key `%2`</source>
        <translation>%1 hat keinen Schlüssel `%2`</translation>
    </message>
    <message>
        <source>%1 describes a whole project, but %2 exists too. Keep either the single file or the directories.</source>
        <translation>%1 beschreibt ein ganzes Projekt, aber %2 existiert ebenfalls. Behalten Sie entweder die einzelne Datei oder die Verzeichnisse.</translation>
    </message>
    <message>
        <source>%1 requires its %2. Choose another one, or delete that item first</source>
        <translation>%1 braucht die Angabe %2. Wählen Sie etwas anderes oder löschen Sie zuerst diesen Eintrag</translation>
    </message>
    <message>
        <source>%1 is no longer in the project</source>
        <translation>%1 ist nicht mehr im Projekt</translation>
    </message>
    <message>
        <source>%1 holds the home directories of instance %2. Remove that instance, or first give it `home: none`.</source>
        <translation>%1 enthält die Home-Verzeichnisse der Instanz %2. Entfernen Sie diese Instanz oder geben Sie ihr zuerst `home: none`.</translation>
    </message>
    <message>
        <source>A project&apos;s file must be named %1. Rename %2.</source>
        <translation>Die Datei eines Projekts muss %1 heißen. Benennen Sie %2 um.</translation>
    </message>
    <message>
        <source>This directory is inside the project %1. Run the command there, or pass `--root-dir %1`.</source>
        <translation>Dieses Verzeichnis liegt im Projekt %1. Führen Sie den Befehl dort aus oder übergeben Sie `--root-dir %1`.</translation>
    </message>
    <message>
        <source>%1 has neither %2 nor files in cfg/. Create a project with `init-config`, or select one with --root-dir.</source>
        <translation>%1 enthält weder %2 noch Dateien in cfg/. Erstellen Sie mit `init-config` ein Projekt oder wählen Sie eines mit --root-dir.</translation>
    </message>
    <message>
        <source>`%1` is encrypted in a short form, which generated files do not have; write the long form, such as a number without a unit, or do not encrypt it</source>
        <translation>`%1` ist in einer Kurzform verschlüsselt, die generierte Dateien nicht kennen; schreiben Sie die Langform, etwa eine Zahl ohne Einheit, oder verschlüsseln Sie den Wert nicht</translation>
    </message>
    <message>
        <source>&apos;%1&apos;: `type` selects a builder, and there is none named &apos;%2&apos;; did you mean `%3: %2`?</source>
        <translation>„%1“: `type` wählt einen Builder, und keiner heißt „%2“; meinten Sie `%3: %2`?</translation>
    </message>
    <message>
        <source>%1 is implied. To edit it, first convert the project to separate files (`write-defaults`).</source>
        <translation>%1 ist implizit. Wandeln Sie das Projekt zum Bearbeiten erst in einzelne Dateien um (`write-defaults`).</translation>
    </message>
    <message>
        <source>Enter a name</source>
        <translation>Geben Sie einen Namen ein</translation>
    </message>
    <message>
        <source>%1 is named after its instance. Rename that instead.</source>
        <translation>%1 ist nach seiner Instanz benannt. Benennen Sie stattdessen diese um.</translation>
    </message>
    <message>
        <source>%1 has no entry of its own that mounts %2</source>
        <translation>%1 hat keinen eigenen Eintrag, der %2 einhängt</translation>
    </message>
    <message>
        <source>Cannot move %2 to %1</source>
        <translation>%2 lässt sich nicht nach %1 verschieben</translation>
    </message>
    <message>
        <source>The project has no file for this kind of item</source>
        <translation>Das Projekt hat keine Datei für diese Art von Eintrag</translation>
    </message>
    <message>
        <source>%1 is required</source>
        <translation>%1 ist erforderlich</translation>
    </message>
    <message>
        <source>To use an AMI, declare an image with `stock_image: {ami_id: %1}`, and name that image here.</source>
        <translation>Um ein AMI zu verwenden, deklarieren Sie ein Image mit `stock_image: {ami_id: %1}` und nennen Sie dieses Image hier.</translation>
    </message>
    <message>
        <source>That needs separate files, which `%1` creates.</source>
        <translation>Dafür sind getrennte Dateien nötig, die `%1` erstellt.</translation>
    </message>
    <message>
        <source>`home` names a storage. To set its size, add `{name: %1-home, size: %2}` to `storages`, and write `home: %1-home`.</source>
        <translation>`home` nennt einen Speicher. Um seine Größe festzulegen, ergänzen Sie `storages` um `{name: %1-home, size: %2}` und schreiben Sie `home: %1-home`.</translation>
    </message>
    <message>
        <source>A single-file project cannot declare `%1`. Remove it, run `%2`, and declare it in the files that this creates.</source>
        <translation>Ein Projekt aus einer Datei kann `%1` nicht deklarieren. Entfernen Sie es, führen Sie `%2` aus, und deklarieren Sie es in den dabei erstellten Dateien.</translation>
    </message>
    <message>
        <source>%1 has no key `%2` at the top level. Move it under `config:`.</source>
        <translation>%1 hat auf oberster Ebene keinen Schlüssel `%2`. Verschieben Sie ihn unter `config:`.</translation>
    </message>
    <message>
        <source>`%1` is not needed here. Remove it.</source>
        <translation>`%1` wird hier nicht gebraucht. Entfernen Sie es.</translation>
    </message>
    <message>
        <source>With `defaults: 1`, every storage is an EBS volume. Remove `type`, or upgrade the defaults.</source>
        <translation>Mit `defaults: 1` ist jeder Speicher ein EBS-Volume. Entfernen Sie `type`, oder aktualisieren Sie die Standardwerte.</translation>
    </message>
    <message>
        <source>`type` must be ebs, efs or s3.</source>
        <translation>`type` muss ebs, efs oder s3 sein.</translation>
    </message>
</context>
<context>
    <name>csis::cost</name>
    <message>
        <source>the response is not a list of products</source>
        <translation>die Antwort ist keine Produktliste</translation>
    </message>
</context>
<context>
    <name>csis::cost::CostText</name>
    <message>
        <source>%1/month</source>
        <translation>%1/Monat</translation>
    </message>
    <message>
        <source>usage-based</source>
        <translation>nutzungsabhängig</translation>
    </message>
    <message>
        <source>usage</source>
        <translation>Nutzung</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>%1 on a schedule</source>
        <translation>%1 nach Zeitplan</translation>
    </message>
    <message>
        <source>%1, ephemeral</source>
        <translation>%1, kurzlebig</translation>
    </message>
    <message>
        <source>Root volume</source>
        <translation>Root-Volume</translation>
    </message>
    <message>
        <source>Root volume (assumed size)</source>
        <translation>Root-Volume (angenommene Größe)</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Sicherungen</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>%1 volume</source>
        <translation>%1-Volume</translation>
    </message>
    <message>
        <source>Provisioned IOPS</source>
        <translation>Bereitgestellte IOPS</translation>
    </message>
    <message>
        <source>Provisioned throughput</source>
        <translation>Bereitgestellter Durchsatz</translation>
    </message>
    <message>
        <source>EFS Standard storage</source>
        <translation>EFS-Standard-Speicher</translation>
    </message>
    <message>
        <source>S3 Standard storage</source>
        <translation>S3-Standard-Speicher</translation>
    </message>
    <message>
        <source>SSM endpoints, if bootstrap creates them</source>
        <translation>SSM-Endpunkte, falls bootstrap sie anlegt</translation>
    </message>
    <message>
        <source>Data through the endpoints</source>
        <translation>Daten über die Endpunkte</translation>
    </message>
    <message>
        <source>price unknown</source>
        <translation>Preis unbekannt</translation>
    </message>
    <message>
        <source>%1 per GiB</source>
        <translation>%1 pro GiB</translation>
    </message>
    <message>
        <source>%1 per hour</source>
        <translation>%1 pro Stunde</translation>
    </message>
    <message>
        <source>%1 per GiB-month</source>
        <translation>%1 pro GiB und Monat</translation>
    </message>
    <message>
        <source>%1 GiB × %2 = %3</source>
        <translation>%1 GiB × %2 = %3</translation>
    </message>
    <message>
        <source>%1 hours × %2 = %3</source>
        <translation>%1 Stunden × %2 = %3</translation>
    </message>
    <message>
        <source>%1 IOPS × %2 = %3</source>
        <translation>%1 IOPS × %2 = %3</translation>
    </message>
    <message>
        <source>%1 MiB/s × %2 = %3</source>
        <translation>%1 MiB/s × %2 = %3</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>On-demand prices for %1 (%2).</source>
        <translation>On-Demand-Preise für %1 (%2).</translation>
    </message>
    <message>
        <source>Bundled on-demand prices for %1 (%2).</source>
        <translation>Mitgelieferte On-Demand-Preise für %1 (%2).</translation>
    </message>
    <message>
        <source>Bundled on-demand prices for %1 (%2); those for %3 have not been fetched and may differ.</source>
        <translation>Mitgelieferte On-Demand-Preise für %1 (%2); die für %3 wurden nicht abgerufen und können abweichen.</translation>
    </message>
    <message>
        <source>The estimate of %1/month exceeds the monthly budget of %2 by %3.</source>
        <translation>Die Schätzung von %1/Monat übersteigt das Monatsbudget von %2 um %3.</translation>
    </message>
    <message>
        <source>± usage</source>
        <translation>± Nutzung</translation>
    </message>
    <message>
        <source>+ usage</source>
        <translation>+ Nutzung</translation>
    </message>
    <message>
        <source>- usage</source>
        <translation>- Nutzung</translation>
    </message>
    <message>
        <source>± unknown</source>
        <translation>± unbekannt</translation>
    </message>
    <message>
        <source>1 vCPU</source>
        <translation>1 vCPU</translation>
    </message>
    <message>
        <source>%1 vCPUs</source>
        <translation>%1 vCPUs</translation>
    </message>
    <message>
        <source>%1 GiB</source>
        <translation>%1 GiB</translation>
    </message>
    <message>
        <source>1 GPU (%1)</source>
        <translation>1 GPU (%1)</translation>
    </message>
    <message>
        <source>%1 GPUs (%2)</source>
        <translation>%1 GPUs (%2)</translation>
    </message>
    <message>
        <source>%1, if it is never idle</source>
        <translation>%1, falls nie im Leerlauf</translation>
    </message>
    <message>
        <source>Public IPv4 address</source>
        <translation>Öffentliche IPv4-Adresse</translation>
    </message>
    <message>
        <source>This account has spent %1 of %2 this month.</source>
        <translation>Dieses Konto hat in diesem Monat %1 von %2 ausgegeben.</translation>
    </message>
    <message>
        <source>What this account has spent this month is unknown.</source>
        <translation>Die Ausgaben dieses Kontos in diesem Monat sind unbekannt.</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>bis zu %1</translation>
    </message>
    <message>
        <source>%1, if it is restarted after each stop</source>
        <translation>%1, wenn sie nach jedem Stopp wieder gestartet wird</translation>
    </message>
    <message>
        <source>If the instances run all month, the estimate of %1/month exceeds the monthly budget of %2 by %3.</source>
        <translation>Wenn die Instanzen den ganzen Monat laufen, übersteigt die Schätzung von %1/Monat das Monatsbudget von %2 um %3.</translation>
    </message>
</context>
<context>
    <name>csis::desk</name>
    <message>
        <source>%1 at %2</source>
        <translation>%1 unter %2</translation>
    </message>
    <message>
        <source>MISSING -- %1</source>
        <translation>FEHLT -- %1</translation>
    </message>
    <message>
        <source>as %1 says</source>
        <translation>wie %1 sagt</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>no mirror (CSIS_PROVIDER_MIRROR); the tool asks the registry</source>
        <translation>kein Spiegel (CSIS_PROVIDER_MIRROR); das Werkzeug fragt das Register</translation>
    </message>
    <message>
        <source>MISSING -- nothing at %1</source>
        <translation>FEHLT -- nichts unter %1</translation>
    </message>
    <message>
        <source>running at %1</source>
        <translation>läuft unter %1</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>bereit</translation>
    </message>
    <message>
        <source>not there -- %1</source>
        <translation>nicht da -- %1</translation>
    </message>
    <message>
        <source> (no version required)</source>
        <translation> (keine Fassung verlangt)</translation>
    </message>
    <message>
        <source> %1 meets %2</source>
        <translation> %1 erfüllt %2</translation>
    </message>
    <message>
        <source> %1 does not meet its requirement %2 (cfg/executables.yml)</source>
        <translation> %1 erfüllt seine Bedingung %2 nicht (cfg/executables.yml)</translation>
    </message>
    <message>
        <source>ready to commit</source>
        <translation>bereit für einen Commit</translation>
    </message>
    <message>
        <source>no repository here; what runs record stays uncommitted</source>
        <translation>hier ist kein Repository; was Läufe verzeichnen, bleibt ohne Commit</translation>
    </message>
    <message>
        <source>NOT READY -- %1</source>
        <translation>NICHT BEREIT -- %1</translation>
    </message>
    <message>
        <source>%1 of CSIS_CONFIG_IDENTITY</source>
        <translation>%1 aus CSIS_CONFIG_IDENTITY</translation>
    </message>
    <message>
        <source>none -- %1</source>
        <translation>keine -- %1</translation>
    </message>
    <message>
        <source>account %1 as %2</source>
        <translation>Konto %1 als %2</translation>
    </message>
    <message>
        <source>NOT JUDGED -- %1</source>
        <translation>NICHT BEURTEILT -- %1</translation>
    </message>
    <message>
        <source>the tree declares no AWS runtime, so no session can be looked at</source>
        <translation>der Baum deklariert keine AWS-Laufzeit, also gibt es keine Sitzung anzusehen</translation>
    </message>
    <message>
        <source>Graphviz returned no layout.</source>
        <translation>Graphviz hat kein Layout geliefert.</translation>
    </message>
    <message>
        <source>Invalid regular expression: %1 (at %2)</source>
        <translation>Ungültiger regulärer Ausdruck: %1 (bei %2)</translation>
    </message>
    <message>
        <source>git was not found on PATH, so there is no last commit to compare with</source>
        <translation>git wurde im PATH nicht gefunden, daher ist kein Vergleich mit dem letzten Commit möglich</translation>
    </message>
    <message>
        <source>This tree has no commit to compare with: %1</source>
        <translation>Dieses Projekt hat keinen Commit zum Vergleichen: %1</translation>
    </message>
    <message>
        <source>git&apos;s answer could not be read</source>
        <translation>die Ausgabe von git ist nicht lesbar</translation>
    </message>
    <message>
        <source>Cannot start the sandbox until the project loads. Fix its errors first.</source>
        <translation>Die Sandbox startet erst, wenn sich das Projekt laden lässt. Beheben Sie zuerst die Fehler.</translation>
    </message>
    <message>
        <source>the sandbox is not running; start it first</source>
        <translation>die Sandbox läuft nicht; starten Sie sie zuerst</translation>
    </message>
    <message>
        <source>The map needs Graphviz. Install the graphviz package, then try again.</source>
        <translation>Die Karte braucht Graphviz. Installieren Sie das Paket graphviz und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Graphviz failed: %1</source>
        <translation>Graphviz ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>the plan is larger than 256 MB</source>
        <translation>der Plan ist größer als 256 MB</translation>
    </message>
    <message>
        <source>There is no run &apos;%1&apos;. The latest run is %2.</source>
        <translation>Es gibt keinen Lauf „%1“. Der letzte Lauf ist %2.</translation>
    </message>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>%1 kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>A newer version wrote this run. Update cs-image-system to read it.</source>
        <translation>Dieser Lauf stammt von einer neueren Version. Aktualisieren Sie cs-image-system, um ihn zu lesen.</translation>
    </message>
    <message>
        <source>cs-image-system did not list its commands. Install the version that came with Studio.</source>
        <translation>cs-image-system hat seine Befehle nicht aufgelistet. Installieren Sie die Version, die zu Studio gehört.</translation>
    </message>
    <message>
        <source>none -- CSIS_CONFIG_IDENTITY is not set; only encrypted values need it</source>
        <translation>keine -- CSIS_CONFIG_IDENTITY ist nicht gesetzt; nur verschlüsselte Werte brauchen sie</translation>
    </message>
    <message>
        <source>%1 has no runs. Run `%2` first.</source>
        <translation>%1 hat keine Läufe. Führen Sie zuerst `%2` aus.</translation>
    </message>
</context>
<context>
    <name>csis::desk::ChangeRows</name>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>tags, as listed below</source>
        <translation>Tags, wie unten aufgeführt</translation>
    </message>
    <message>
        <source>AWS has the new `%1` already.</source>
        <translation>AWS hat den neuen Wert von `%1` bereits.</translation>
    </message>
    <message>
        <source>Someone changed that in AWS. To keep it, write `%1: %2`.</source>
        <translation>Jemand hat das in AWS geändert. Um es zu behalten, schreiben Sie `%1: %2`.</translation>
    </message>
    <message>
        <source>Keep %1: %2</source>
        <translation>%1: %2 behalten</translation>
    </message>
    <message>
        <source>closes port %1 where the project does not open it</source>
        <translation>schließt Port %1, soweit das Projekt ihn nicht öffnet</translation>
    </message>
    <message>
        <source>opens port %1</source>
        <translation>öffnet Port %1</translation>
    </message>
    <message>
        <source>deletes %1</source>
        <translation>%1 wird gelöscht</translation>
    </message>
    <message>
        <source>replaces %1</source>
        <translation>%1 wird ersetzt</translation>
    </message>
    <message>
        <source>stops managing %1</source>
        <translation>%1 wird nicht mehr verwaltet</translation>
    </message>
    <message>
        <source>updates %1</source>
        <translation>%1 wird geändert</translation>
    </message>
    <message>
        <source>creates %1</source>
        <translation>%1 wird erstellt</translation>
    </message>
    <message>
        <source>imports %1</source>
        <translation>%1 wird importiert</translation>
    </message>
    <message>
        <source>renames %1</source>
        <translation>%1 wird umbenannt</translation>
    </message>
    <message>
        <source>An earlier run ended while creating it, and it was never used.</source>
        <translation>Ein früherer Lauf endete beim Erstellen, und die Ressource wurde nie benutzt.</translation>
    </message>
    <message>
        <source>What already exists in AWS is adopted.</source>
        <translation>Was in AWS bereits existiert, wird übernommen.</translation>
    </message>
    <message>
        <source>This change destroys data.</source>
        <translation>Diese Änderung löscht Daten.</translation>
    </message>
    <message>
        <source>Planning…</source>
        <translation>Wird geplant…</translation>
    </message>
    <message>
        <source>Not planned yet</source>
        <translation>Noch ungeplant</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>Geplant</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Not applied</source>
        <translation>Nicht angewendet</translation>
    </message>
    <message>
        <source>Not finished</source>
        <translation>Nicht abgeschlossen</translation>
    </message>
    <message>
        <source>Finishing…</source>
        <translation>Fast fertig…</translation>
    </message>
    <message>
        <source>its root volume</source>
        <translation>ihrem Root-Volume</translation>
    </message>
    <message>
        <source>Someone changed %1 in AWS. To keep it, add it to `tags`.</source>
        <translation>Jemand hat %1 in AWS geändert. Um das zu behalten, tragen Sie es unter `tags` ein.</translation>
    </message>
    <message>
        <source>Someone changed %1 in AWS.</source>
        <translation>Jemand hat %1 in AWS geändert.</translation>
    </message>
</context>
<context>
    <name>csis::desk::ChangeSummary</name>
    <message>
        <source>Its root volume is deleted after a snapshot.</source>
        <translation>Ihr Root-Volume wird nach einem Snapshot gelöscht.</translation>
    </message>
    <message>
        <source>Its volume is deleted after a snapshot.</source>
        <translation>Das Volume wird nach einem Snapshot gelöscht.</translation>
    </message>
    <message>
        <source>The files on its root volume are lost.</source>
        <translation>Die Dateien auf ihrem Root-Volume gehen verloren.</translation>
    </message>
    <message>
        <source>Its data is lost.</source>
        <translation>Die Daten gehen verloren.</translation>
    </message>
    <message>
        <source>The volume cannot shrink again.</source>
        <translation>Das Volume lässt sich nicht wieder verkleinern.</translation>
    </message>
    <message>
        <source>the security group of the instances</source>
        <translation>die Sicherheitsgruppe der Instanzen</translation>
    </message>
    <message>
        <source>it stays in AWS, and is still billed</source>
        <translation>bleibt in AWS und kostet weiter</translation>
    </message>
    <message>
        <source>an earlier run ended while creating it, and it was never used</source>
        <translation>ein früherer Lauf endete beim Anlegen; nie benutzt</translation>
    </message>
    <message>
        <source>This change destroys data.</source>
        <translation>Diese Änderung löscht Daten.</translation>
    </message>
    <message>
        <source>%1 loses access to %2, and their sessions end. Their files are kept.</source>
        <translation>%1 verliert den Zugang zu %2, und die Sitzungen enden. Die Dateien bleiben erhalten.</translation>
    </message>
    <message>
        <source>%1 loses sudo on %2.</source>
        <translation>%1 verliert sudo auf %2.</translation>
    </message>
    <message>
        <source>A key of %1 stops working on %2.</source>
        <translation>Ein Schlüssel von %1 gilt auf %2 nicht mehr.</translation>
    </message>
    <message>
        <source>%1 becomes %2 on %3, with the same files.</source>
        <translation>%1 heißt auf %3 künftig %2 und behält alle Dateien.</translation>
    </message>
    <message>
        <source>%1 gains access to %2.</source>
        <translation>%1 erhält Zugang zu %2.</translation>
    </message>
    <message>
        <source>%1 gains sudo on %2.</source>
        <translation>%1 erhält sudo auf %2.</translation>
    </message>
    <message>
        <source>%1 gains a key on %2.</source>
        <translation>%1 erhält einen Schlüssel auf %2.</translation>
    </message>
    <message>
        <source>Not planned yet.</source>
        <translation>Noch nicht geplant.</translation>
    </message>
    <message>
        <source>it becomes less protected</source>
        <translation>der Schutz wird schwächer</translation>
    </message>
    <message>
        <source>the plan also changes %1</source>
        <translation>der Plan ändert außerdem %1</translation>
    </message>
    <message>
        <source>Not in effect</source>
        <translation>Nicht wirksam</translation>
    </message>
    <message>
        <source>it is terminated before the new one is launched, which will be running</source>
        <translation>sie wird vor dem Start der neuen Instanz beendet, die danach läuft</translation>
    </message>
    <message>
        <source>what already exists in AWS is adopted</source>
        <translation>was in AWS schon existiert, wird übernommen</translation>
    </message>
    <message>
        <source>%1 has root access to %2 through Docker.</source>
        <translation>%1 hat über Docker Root-Zugriff auf %2.</translation>
    </message>
    <message>
        <source>%1 loses Docker on %2, and their sessions end.</source>
        <translation>%1 verliert Docker auf %2, und die Sitzungen enden.</translation>
    </message>
    <message>
        <source>the program that new instances fetch</source>
        <translation>das Programm, das neue Instanzen abrufen</translation>
    </message>
    <message>
        <source>%1 has no SSH key and cannot log in to %2.</source>
        <translation>%1 hat keinen SSH-Schlüssel und kann sich bei %2 nicht anmelden.</translation>
    </message>
    <message>
        <source>When %1 starts: %2</source>
        <translation>Beim Start von %1: %2</translation>
    </message>
</context>
<context>
    <name>csis::desk::CommandResult</name>
    <message>
        <source>That ended without a result.</source>
        <translation>Der Vorgang endete ohne Ergebnis.</translation>
    </message>
</context>
<context>
    <name>csis::desk::FailureCause</name>
    <message>
        <source>%1 failed because of “%2” (%3)</source>
        <translation>%1 ist wegen „%2“ (%3) fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>Edit %1</source>
        <translation>%1 bearbeiten</translation>
    </message>
    <message>
        <source>Plan again</source>
        <translation>Erneut planen</translation>
    </message>
</context>
<context>
    <name>csis::desk::GateReview</name>
    <message>
        <source>Allowed by the gate: %1</source>
        <translation>Vom Gate erlaubt: %1</translation>
    </message>
    <message>
        <source>Moved from %1</source>
        <translation>Verschoben von %1</translation>
    </message>
    <message>
        <source>This object is left over from an earlier replacement.</source>
        <translation>Dieses Objekt ist von einer früheren Ersetzung übrig.</translation>
    </message>
    <message>
        <source>Consequence: %1</source>
        <translation>Folge: %1</translation>
    </message>
    <message>
        <source>Side effect: %1</source>
        <translation>Nebenwirkung: %1</translation>
    </message>
    <message>
        <source>The gate blocked the plan of %1</source>
        <translation>Das Gate hat den Plan von %1 blockiert</translation>
    </message>
    <message>
        <source>The gate could not evaluate the plan of %1</source>
        <translation>Das Gate konnte den Plan von %1 nicht auswerten</translation>
    </message>
    <message>
        <source>If you renamed it, run: `cs-image-system stateless mv %1 %2`</source>
        <translation>Wenn Sie sie umbenannt haben, führen Sie aus: `cs-image-system stateless mv %1 %2`</translation>
    </message>
    <message>
        <source>Remove it from the root module, or use a version that supports it. This block cannot be overridden.</source>
        <translation>Entfernen Sie es aus dem Root-Modul oder verwenden Sie eine Version, die es unterstützt. Diese Blockierung lässt sich nicht übergehen.</translation>
    </message>
    <message>
        <source>The plan step failed, or the root module changed afterwards. Run again.</source>
        <translation>Das Planen ist fehlgeschlagen, oder das Root-Modul wurde danach geändert. Wiederholen Sie den Lauf.</translation>
    </message>
    <message>
        <source>Allow this change: %1 (%2)</source>
        <translation>Diese Änderung erlauben: %1 (%2)</translation>
    </message>
    <message>
        <source>Allow destroying %1</source>
        <translation>Löschen von %1 erlauben</translation>
    </message>
    <message>
        <source>Leave %1 to someone else</source>
        <translation>%1 anderen überlassen</translation>
    </message>
    <message>
        <source>Adopt %1 as %2</source>
        <translation>%1 als %2 übernehmen</translation>
    </message>
    <message>
        <source>Replace instance %1…</source>
        <translation>Instanz %1 ersetzen …</translation>
    </message>
    <message>
        <source>Edit %1</source>
        <translation>%1 bearbeiten</translation>
    </message>
    <message>
        <source>Confirm that %1 is unmounted from %2…</source>
        <translation>Bestätigen, dass %1 auf %2 ausgehängt ist …</translation>
    </message>
    <message>
        <source>Requested, but not planned yet: %1</source>
        <translation>Angefordert, aber noch nicht geplant: %1</translation>
    </message>
    <message>
        <source>The gate could not evaluate the plan</source>
        <translation>Das Gate konnte den Plan nicht auswerten</translation>
    </message>
    <message>
        <source>Allow this change (%1)</source>
        <translation>Diese Änderung erlauben (%1)</translation>
    </message>
    <message>
        <source>Why it is blocked</source>
        <translation>Grund der Blockade</translation>
    </message>
</context>
<context>
    <name>csis::desk::GateText</name>
    <message>
        <source>the attachment of %1</source>
        <translation>die Anbindung von %1</translation>
    </message>
    <message>
        <source>the program that new instances fetch</source>
        <translation>das Programm, das neue Instanzen abrufen</translation>
    </message>
    <message>
        <source>the instance</source>
        <translation>die Instanz</translation>
    </message>
    <message>
        <source>the volume</source>
        <translation>das Volume</translation>
    </message>
    <message>
        <source>the schedule</source>
        <translation>der Zeitplan</translation>
    </message>
    <message>
        <source>the published list of accounts</source>
        <translation>die veröffentlichte Liste der Konten</translation>
    </message>
    <message>
        <source>the backup policy</source>
        <translation>die Sicherungsrichtlinie</translation>
    </message>
    <message>
        <source>a mount target</source>
        <translation>ein Mount-Ziel</translation>
    </message>
    <message>
        <source>an access point</source>
        <translation>ein Zugriffspunkt</translation>
    </message>
    <message>
        <source>the file system policy</source>
        <translation>die Richtlinie des Dateisystems</translation>
    </message>
    <message>
        <source>the file system</source>
        <translation>das Dateisystem</translation>
    </message>
    <message>
        <source>a security group rule</source>
        <translation>eine Regel der Sicherheitsgruppe</translation>
    </message>
    <message>
        <source>the security group</source>
        <translation>die Sicherheitsgruppe</translation>
    </message>
    <message>
        <source>a policy of the role</source>
        <translation>eine Richtlinie der Rolle</translation>
    </message>
    <message>
        <source>a setting of the bucket</source>
        <translation>eine Einstellung des Buckets</translation>
    </message>
    <message>
        <source>the bucket</source>
        <translation>der Bucket</translation>
    </message>
    <message>
        <source>no instance or storage in use is deleted</source>
        <translation>keine benutzte Instanz und kein benutzter Speicher wird gelöscht</translation>
    </message>
    <message>
        <source>nothing is deleted</source>
        <translation>nichts wird gelöscht</translation>
    </message>
    <message>
        <source>deletes only %1 and replaces only %2, which you requested</source>
        <translation>löscht nur %1 und ersetzt nur %2, wie von Ihnen verlangt</translation>
    </message>
    <message>
        <source>deletes only %1, which you requested</source>
        <translation>löscht nur %1, wie von Ihnen verlangt</translation>
    </message>
    <message>
        <source>replaces only %1, which you requested</source>
        <translation>ersetzt nur %1, wie von Ihnen verlangt</translation>
    </message>
    <message>
        <source>Gate passed: %1.</source>
        <translation>Gate bestanden: %1.</translation>
    </message>
    <message>
        <source>Gate passed so far: %1.</source>
        <translation>Gate bisher bestanden: %1.</translation>
    </message>
    <message>
        <source>A loss of data in %1 is allowed.</source>
        <translation>Ein Datenverlust in %1 ist erlaubt.</translation>
    </message>
    <message>
        <source>Wider access to %1 is allowed.</source>
        <translation>Erweiterter Zugriff auf %1 ist erlaubt.</translation>
    </message>
    <message>
        <source>It has yet to check %1.</source>
        <translation>Es muss %1 noch prüfen.</translation>
    </message>
    <message>
        <source>Gate blocked: the plan deletes %1, which you did not request.</source>
        <translation>Vom Gate blockiert: Der Plan löscht %1, was Sie nicht verlangt haben.</translation>
    </message>
    <message>
        <source>Gate blocked: the plan replaces %1, which you did not request.</source>
        <translation>Vom Gate blockiert: Der Plan ersetzt %1, was Sie nicht verlangt haben.</translation>
    </message>
    <message>
        <source>Gate blocked: a change of %1 needs your decision.</source>
        <translation>Vom Gate blockiert: Eine Änderung von %1 braucht Ihre Entscheidung.</translation>
    </message>
    <message>
        <source>Gate blocked: the plan needs your decision.</source>
        <translation>Vom Gate blockiert: Der Plan braucht Ihre Entscheidung.</translation>
    </message>
    <message>
        <source>Gate not passed: the plan could not be evaluated.</source>
        <translation>Gate nicht bestanden: Der Plan konnte nicht ausgewertet werden.</translation>
    </message>
    <message>
        <source>Blocked, because nothing requests that.</source>
        <translation>Blockiert, weil nichts das verlangt.</translation>
    </message>
    <message>
        <source>Allowed, because an earlier run did not finish creating it.</source>
        <translation>Erlaubt, weil ein früherer Lauf das Erstellen nicht abgeschlossen hat.</translation>
    </message>
    <message>
        <source>Allowed, because it holds no data.</source>
        <translation>Erlaubt, weil es keine Daten enthält.</translation>
    </message>
    <message>
        <source>Allowed, because you removed it from the project.</source>
        <translation>Erlaubt, weil Sie den Eintrag aus dem Projekt entfernt haben.</translation>
    </message>
    <message>
        <source>Allowed, because its replacement is requested.</source>
        <translation>Erlaubt, weil das Ersetzen verlangt ist.</translation>
    </message>
    <message>
        <source>Allowed, because you requested the rollback.</source>
        <translation>Erlaubt, weil Sie das Zurücksetzen verlangt haben.</translation>
    </message>
    <message>
        <source>Allowed, because you requested the move.</source>
        <translation>Erlaubt, weil Sie das Verschieben verlangt haben.</translation>
    </message>
    <message>
        <source>Allowed, because you archived it.</source>
        <translation>Erlaubt, weil Sie den Speicher archiviert haben.</translation>
    </message>
    <message>
        <source>Allowed, because your changes no longer need it.</source>
        <translation>Erlaubt, weil das nach Ihren Änderungen nicht mehr nötig ist.</translation>
    </message>
    <message>
        <source>%1: %2 is replaced. %3</source>
        <translation>%1: %2 wird ersetzt. %3</translation>
    </message>
    <message>
        <source>%1: %2 is deleted. %3</source>
        <translation>%1: %2 wird gelöscht. %3</translation>
    </message>
    <message>
        <source>%1: %2. The rule “%3” blocks that.</source>
        <translation>%1: %2. Die Regel „%3“ blockiert das.</translation>
    </message>
    <message>
        <source>%1: %2. Your change or your decision lifts the rule “%3”.</source>
        <translation>%1: %2. Ihre Änderung oder Ihre Entscheidung hebt die Regel „%3“ auf.</translation>
    </message>
    <message>
        <source>The guards are off, so only deletions and replacements were checked.</source>
        <translation>Die Schutzregeln sind aus, daher wurden nur Löschungen und Ersetzungen geprüft.</translation>
    </message>
    <message>
        <source>The plans delete nothing, replace nothing, and break no rule against wider access.</source>
        <translation>Die Pläne löschen nichts, ersetzen nichts und verletzen keine Regel gegen erweiterten Zugriff.</translation>
    </message>
    <message>
        <source>%1: %2 would be deleted, and nothing requests that. Revert the edit.</source>
        <translation>%1: %2 würde gelöscht, obwohl nichts das verlangt. Machen Sie die Änderung rückgängig.</translation>
    </message>
    <message>
        <source>AWS cannot change `%1` in place, so storage %2 would be re-created empty. Revert the edit, or declare a new storage and copy the data to it.</source>
        <translation>AWS kann `%1` nicht nachträglich ändern, daher würde Speicher %2 leer neu erstellt. Nehmen Sie die Änderung zurück oder deklarieren Sie einen neuen Speicher und kopieren Sie die Daten dorthin.</translation>
    </message>
    <message>
        <source>AWS cannot change `%1` in place, so instance %2 would be replaced. Revert the edit, or request the replacement.</source>
        <translation>AWS kann `%1` nicht nachträglich ändern, daher würde die Instanz %2 ersetzt. Machen Sie die Änderung rückgängig, oder verlangen Sie das Ersetzen.</translation>
    </message>
    <message>
        <source>%1: %2. Revert the edit, or allow it.</source>
        <translation>%1: %2. Machen Sie die Änderung rückgängig, oder erlauben Sie sie.</translation>
    </message>
    <message>
        <source>Someone has applied changes that this plan would undo. Get your colleagues&apos; changes first.</source>
        <translation>Jemand hat Änderungen angewendet, die dieser Plan rückgängig machen würde. Holen Sie zuerst die Änderungen Ihres Teams.</translation>
    </message>
    <message>
        <source>The state is missing, outdated or that of another project. Restore it, or check where the project keeps it.</source>
        <translation>Der Zustand fehlt, ist veraltet oder gehört zu einem anderen Projekt. Stellen Sie ihn wieder her, oder prüfen Sie, wo das Projekt ihn ablegt.</translation>
    </message>
    <message>
        <source>%1 was deployed, but would be created again, without its data.</source>
        <translation>%1 war bereitgestellt, würde aber ohne Daten neu erstellt.</translation>
    </message>
    <message>
        <source>Instance %1 has not confirmed that %2 is unmounted. Detaching a mounted volume can corrupt its data.</source>
        <translation>Die Instanz %1 hat nicht bestätigt, dass %2 ausgehängt ist. Das Trennen eines eingehängten Volumes kann seine Daten beschädigen.</translation>
    </message>
    <message>
        <source>%1: a check in its module does not hold.</source>
        <translation>%1: Eine Prüfung im Modul ist nicht erfüllt.</translation>
    </message>
    <message>
        <source>The plan has something that the gate cannot evaluate. The plan details name it. This block cannot be overridden.</source>
        <translation>Der Plan enthält etwas, das das Gate nicht auswerten kann. Die Plandetails nennen es. Diese Blockade lässt sich nicht aufheben.</translation>
    </message>
    <message>
        <source>The plan failed, or the generated files changed afterward. Plan again.</source>
        <translation>Der Plan ist fehlgeschlagen, oder die erzeugten Dateien wurden danach geändert. Planen Sie erneut.</translation>
    </message>
</context>
<context>
    <name>csis::desk::GitSharing</name>
    <message>
        <source>The repository is not on a branch, or is in the middle of a merge or a rebase that was started outside Studio. Finish or abort that first.</source>
        <translation>Das Repository steht auf keinem Branch oder mitten in einem Merge oder Rebase, der außerhalb von Studio begonnen wurde. Schließen Sie das erst ab oder brechen Sie es ab.</translation>
    </message>
    <message>
        <source>Your changes are committed, but not shared yet, because a colleague has shared newer ones. Get those first.</source>
        <translation>Ihre Änderungen sind committet, aber noch nicht geteilt, weil es im Team neuere gibt. Holen Sie diese zuerst.</translation>
    </message>
    <message>
        <source>Your changes are committed, but not shared: %1</source>
        <translation>Ihre Änderungen sind committet, aber nicht geteilt: %1</translation>
    </message>
    <message>
        <source>One of you deleted %1, and the other changed it. Studio cannot merge that, so nothing was merged. Use git.</source>
        <translation>Eine Seite hat %1 gelöscht, die andere hat die Datei geändert. Das kann Studio nicht zusammenführen; es wurde nichts übernommen. Verwenden Sie git.</translation>
    </message>
    <message>
        <source>This project has no shared repository yet. Choose Share changes to set one up.</source>
        <translation>Dieses Projekt hat noch kein gemeinsames Repository. Richten Sie es mit „Änderungen teilen“ ein.</translation>
    </message>
    <message>
        <source>Your own changes have to be committed first, and git does not know your name yet. Choose Share changes.</source>
        <translation>Ihre eigenen Änderungen müssen zuerst committet werden, aber git kennt Ihren Namen noch nicht. Wählen Sie „Änderungen teilen“.</translation>
    </message>
    <message>
        <source>The repository has uncommitted changes outside this project. Commit them first.</source>
        <translation>Das Repository hat außerhalb dieses Projekts Änderungen ohne Commit. Committen Sie diese zuerst.</translation>
    </message>
    <message>
        <source>The repository has no default branch with a project. Share the project first, or set that branch on the server.</source>
        <translation>Das Repository hat keinen Standard-Branch mit einem Projekt. Teilen Sie das Projekt zuerst oder legen Sie den Branch auf dem Server fest.</translation>
    </message>
    <message>
        <source>That repository has another project already. Use a new repository, or open that project with File &gt; Open a shared project.</source>
        <translation>Dieses Repository enthält schon ein anderes Projekt. Verwenden Sie ein neues Repository, oder öffnen Sie jenes Projekt über das Menü „Datei“ als geteiltes Projekt.</translation>
    </message>
</context>
<context>
    <name>csis::desk::MapGraph</name>
    <message>
        <source>Externally managed</source>
        <translation>Extern verwaltet</translation>
    </message>
    <message>
        <source>%1, all zones</source>
        <translation>%1, alle Zonen</translation>
    </message>
    <message>
        <source>%1, default zone</source>
        <translation>%1, Standardzone</translation>
    </message>
    <message>
        <source>still deployed</source>
        <translation>noch bereitgestellt</translation>
    </message>
    <message>
        <source>No longer declared</source>
        <translation>Nicht mehr deklariert</translation>
    </message>
    <message>
        <source>%1 instances</source>
        <translation>%1 Instanzen</translation>
    </message>
    <message>
        <source>%1 storages</source>
        <translation>%1 Speicher</translation>
    </message>
    <message>
        <source>Click to expand this group.</source>
        <translation>Klicken Sie, um diese Gruppe aufzuklappen.</translation>
    </message>
    <message>
        <source>%1 GiB</source>
        <translation>%1 GiB</translation>
    </message>
</context>
<context>
    <name>csis::desk::ReviewBuilder</name>
    <message>
        <source>This run needs a decision</source>
        <translation>Dieser Lauf braucht eine Entscheidung</translation>
    </message>
    <message>
        <source>Step “%1” of %2 failed with exit code %3</source>
        <translation>Schritt „%1“ von %2 ist mit Exit-Code %3 fehlgeschlagen</translation>
    </message>
    <message>
        <source>The process exited without reporting a result.</source>
        <translation>Der Prozess endete, ohne ein Ergebnis zu melden.</translation>
    </message>
    <message>
        <source>%1 (needs %2 to be applied first)</source>
        <translation>%1 (zuerst muss %2 angewendet werden)</translation>
    </message>
    <message>
        <source>Cannot show the attribute changes of %1: %2.</source>
        <translation>Die Attributänderungen von %1 lassen sich nicht anzeigen: %2.</translation>
    </message>
    <message>
        <source>Applied: %1.</source>
        <translation>Angewendet: %1.</translation>
    </message>
    <message>
        <source>Passed the gate: %1.</source>
        <translation>Gate bestanden: %1.</translation>
    </message>
    <message>
        <source>No changes: %1.</source>
        <translation>Keine Änderungen: %1.</translation>
    </message>
    <message>
        <source>Not planned yet: %1.</source>
        <translation>Noch nicht geplant: %1.</translation>
    </message>
    <message>
        <source>Not planned: %1.</source>
        <translation>Nicht geplant: %1.</translation>
    </message>
    <message>
        <source>The configuration has errors</source>
        <translation>Die Konfiguration enthält Fehler</translation>
    </message>
    <message>
        <source>The run failed</source>
        <translation>Der Lauf ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>Its ownership tags are removed, and it stays in AWS.</source>
        <translation>Ihre Besitz-Tags werden entfernt, und sie bleibt in AWS.</translation>
    </message>
    <message>
        <source>Could not search %1 for resources to adopt: %2</source>
        <translation>%1 konnte nicht nach übernehmbaren Ressourcen durchsucht werden: %2</translation>
    </message>
    <message>
        <source>%1 would be created, although the similar %2 exists. You can adopt it instead.</source>
        <translation>%1 würde erstellt, obwohl die ähnliche Ressource %2 existiert. Sie können sie stattdessen übernehmen.</translation>
    </message>
    <message>
        <source>This estate has no resources yet. If the folder was applied before, with a state or under another estate name, this creates duplicates.</source>
        <translation>Dieser Bestand hat noch keine Ressourcen. Wurde der Ordner schon mit einer Zustandsdatei oder unter einem anderen Bestandsnamen angewendet, entstehen Duplikate.</translation>
    </message>
    <message>
        <source>%1 could not be unmounted from %2</source>
        <translation>%1 konnte auf %2 nicht ausgehängt werden</translation>
    </message>
    <message>
        <source>A step for %1 failed</source>
        <translation>Ein Schritt für %1 ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>The plan could not be made</source>
        <translation>Der Plan konnte nicht erstellt werden</translation>
    </message>
    <message>
        <source>The apply failed</source>
        <translation>Das Anwenden ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>It stays attached, and the log has the cause. Try again, or unmount it yourself and confirm that.</source>
        <translation>Der Speicher bleibt angebunden, und das Protokoll nennt die Ursache. Versuchen Sie es erneut, oder hängen Sie ihn selbst aus und bestätigen Sie das.</translation>
    </message>
</context>
<context>
    <name>csis::desk::ReviewText</name>
    <message>
        <source>forces replacement</source>
        <translation>erzwingt Ersetzung</translation>
    </message>
    <message>
        <source>Blocked by the gate.</source>
        <translation>Vom Gate blockiert.</translation>
    </message>
    <message>
        <source>This change destroys data.</source>
        <translation>Diese Änderung löscht Daten.</translation>
    </message>
    <message>
        <source>Attributes</source>
        <translation>Attribute</translation>
    </message>
    <message>
        <source>Starting…</source>
        <translation>Startet …</translation>
    </message>
    <message>
        <source>Running…</source>
        <translation>Läuft …</translation>
    </message>
    <message>
        <source>Ready to apply</source>
        <translation>Bereit zum Anwenden</translation>
    </message>
    <message>
        <source>Applying…</source>
        <translation>Wird angewendet …</translation>
    </message>
    <message>
        <source>Dry run passed</source>
        <translation>Probelauf bestanden</translation>
    </message>
    <message>
        <source>No changes</source>
        <translation>Keine Änderungen</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>Geplant</translation>
    </message>
    <message>
        <source>Applied</source>
        <translation>Angewendet</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Abgebrochen</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Gestoppt</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>The files were generated and validated. Nothing was planned or applied.</source>
        <translation>Die Dateien wurden erzeugt und validiert. Nichts wurde geplant oder angewendet.</translation>
    </message>
    <message>
        <source>The deployed resources match the configuration.</source>
        <translation>Die bereitgestellten Ressourcen entsprechen der Konfiguration.</translation>
    </message>
    <message>
        <source>Nothing was applied.</source>
        <translation>Nichts wurde angewendet.</translation>
    </message>
    <message>
        <source>Only some of the changes were applied.</source>
        <translation>Nur ein Teil der Änderungen wurde angewendet.</translation>
    </message>
    <message>
        <source>Plan again to see which changes remain.</source>
        <translation>Planen Sie erneut, um die verbleibenden Änderungen zu sehen.</translation>
    </message>
    <message>
        <source>Destroy</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Stop managing</source>
        <translation>Nicht mehr verwalten</translation>
    </message>
    <message>
        <source>Update</source>
        <translation>Ändern</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>Erstellen</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>Verschieben</translation>
    </message>
    <message>
        <source>Shared resources of %1</source>
        <translation>Gemeinsame Ressourcen von %1</translation>
    </message>
    <message>
        <source>emulated AWS</source>
        <translation>emuliertes AWS</translation>
    </message>
    <message>
        <source>account not checked</source>
        <translation>Konto nicht geprüft</translation>
    </message>
    <message>
        <source>emulated account %1</source>
        <translation>emuliertes Konto %1</translation>
    </message>
    <message>
        <source>account %1</source>
        <translation>Konto %1</translation>
    </message>
    <message>
        <source>(sensitive)</source>
        <translation>(vertraulich)</translation>
    </message>
    <message>
        <source>(known after apply)</source>
        <translation>(nach dem Anwenden bekannt)</translation>
    </message>
    <message>
        <source>Target: %1, %2</source>
        <translation>Ziel: %1, %2</translation>
    </message>
    <message>
        <source>Sandbox</source>
        <translation>Sandbox</translation>
    </message>
    <message>
        <source>Cloud</source>
        <translation>Cloud</translation>
    </message>
    <message>
        <source>Run: %1, started %2 UTC</source>
        <translation>Lauf: %1, gestartet %2 UTC</translation>
    </message>
    <message>
        <source>Run review: %1</source>
        <translation>Übersicht des Laufs: %1</translation>
    </message>
    <message>
        <source>%1: run again with %2</source>
        <translation>%1: Lauf mit %2 wiederholen</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>Drift</source>
        <translation>Abweichungen</translation>
    </message>
    <message>
        <source>%1 was deleted</source>
        <translation>%1 wurde gelöscht</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>Eintrag</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>Private address</source>
        <translation>Private Adresse</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Deployed resources</source>
        <translation>Bereitgestellte Ressourcen</translation>
    </message>
    <message>
        <source>Nothing is missing.</source>
        <translation>Es fehlt nichts.</translation>
    </message>
    <message>
        <source>There is nothing to apply, but see the notes.</source>
        <translation>Es gibt nichts anzuwenden; beachten Sie aber die Hinweise.</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Not finished</source>
        <translation>Nicht abgeschlossen</translation>
    </message>
    <message>
        <source>Creating…</source>
        <translation>Wird erstellt…</translation>
    </message>
    <message>
        <source>Updating…</source>
        <translation>Wird geändert…</translation>
    </message>
    <message>
        <source>Destroying…</source>
        <translation>Wird gelöscht…</translation>
    </message>
    <message>
        <source>Importing…</source>
        <translation>Wird importiert…</translation>
    </message>
    <message>
        <source>Tool</source>
        <translation>Werkzeug</translation>
    </message>
    <message>
        <source>Plan digest</source>
        <translation>Prüfsumme des Plans</translation>
    </message>
    <message>
        <source>Fingerprint</source>
        <translation>Fingerabdruck</translation>
    </message>
    <message>
        <source>Guards</source>
        <translation>Wächter</translation>
    </message>
    <message>
        <source>none: only deletions were checked</source>
        <translation>keine: nur Löschungen wurden geprüft</translation>
    </message>
    <message>
        <source>May be destroyed</source>
        <translation>Darf zerstört werden</translation>
    </message>
    <message>
        <source>Unmounted</source>
        <translation>Ausgehängt</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Hinweise</translation>
    </message>
    <message>
        <source>This review is shortened: it omits the attributes of new resources.</source>
        <translation>Diese Prüfung ist gekürzt: Die Attribute neuer Ressourcen fehlen.</translation>
    </message>
    <message>
        <source>This review is shortened: it omits attributes that force no replacement.</source>
        <translation>Diese Prüfung ist gekürzt: Attribute, die kein Ersetzen erzwingen, fehlen.</translation>
    </message>
    <message>
        <source>This review is shortened: it lists only blocks, destroys and other changes with consequences. The totals count every change.</source>
        <translation>Diese Prüfung ist gekürzt: Sie nennt nur Blockierungen, Löschungen und andere Änderungen mit Folgen. Die Summen zählen jede Änderung.</translation>
    </message>
    <message>
        <source>The shortest review that keeps every block and destroy has %1 bytes. Raise the limit of %2.</source>
        <translation>Die kürzeste Prüfung mit allen Blockierungen und Löschungen hat %1 Bytes. Erhöhen Sie die Grenze von %2.</translation>
    </message>
    <message>
        <source>Deployed resources (partial list)</source>
        <translation>Bereitgestellte Ressourcen (unvollständige Liste)</translation>
    </message>
    <message>
        <source>Estimated cost: %1</source>
        <translation>Geschätzte Kosten: %1</translation>
    </message>
    <message>
        <source>Plan is outdated</source>
        <translation>Der Plan ist veraltet</translation>
    </message>
    <message>
        <source>no change</source>
        <translation>keine Änderung</translation>
    </message>
    <message>
        <source>Estimated cost of what is planned so far: %1.</source>
        <translation>Geschätzte Kosten des bisher Geplanten: %1.</translation>
    </message>
    <message>
        <source>Estimated cost: %1.</source>
        <translation>Geschätzte Kosten: %1.</translation>
    </message>
    <message>
        <source>No image is due.</source>
        <translation>Kein Image ist fällig.</translation>
    </message>
    <message>
        <source>Image %1</source>
        <translation>Image %1</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
    <message>
        <source>Applied, but not everything is in effect</source>
        <translation>Angewendet, aber nicht alles ist wirksam</translation>
    </message>
    <message>
        <source>Not everything is in effect</source>
        <translation>Nicht alles ist wirksam</translation>
    </message>
    <message>
        <source>There is nothing to apply. What is left needs another step.</source>
        <translation>Es gibt nichts anzuwenden. Was offen ist, braucht einen anderen Schritt.</translation>
    </message>
    <message>
        <source>Only the revocation can be applied</source>
        <translation>Nur der Entzug kann angewendet werden</translation>
    </message>
    <message>
        <source>Delete everything?</source>
        <translation>Alles löschen?</translation>
    </message>
    <message>
        <source>%1: its plan differs in details from what you approved.</source>
        <translation>%1: Der Plan weicht in Details von Ihrer Freigabe ab.</translation>
    </message>
    <message>
        <source>Role %1</source>
        <translation>Rolle %1</translation>
    </message>
    <message>
        <source>State bucket %1</source>
        <translation>State-Bucket %1</translation>
    </message>
    <message>
        <source>VPC endpoint for %1</source>
        <translation>VPC-Endpunkt für %1</translation>
    </message>
    <message>
        <source>Security groups</source>
        <translation>Sicherheitsgruppen</translation>
    </message>
    <message>
        <source>Monthly budget</source>
        <translation>Monatsbudget</translation>
    </message>
    <message>
        <source>Gate</source>
        <translation>Gate</translation>
    </message>
    <message>
        <source>One more approval is needed</source>
        <translation>Eine weitere Freigabe ist nötig</translation>
    </message>
    <message>
        <source>Prepare the account first</source>
        <translation>Bereiten Sie zuerst das Konto vor</translation>
    </message>
    <message>
        <source>Applied, but not everything was checked</source>
        <translation>Angewendet, aber nicht alles wurde geprüft</translation>
    </message>
    <message>
        <source>Not everything was checked</source>
        <translation>Nicht alles wurde geprüft</translation>
    </message>
    <message>
        <source>Shared resources</source>
        <translation>Gemeinsame Ressourcen</translation>
    </message>
</context>
<context>
    <name>csis::desk::StatelessOptions</name>
    <message>
        <source>Choose a folder, or enter its full path.</source>
        <translation>Wählen Sie einen Ordner oder geben Sie seinen vollständigen Pfad ein.</translation>
    </message>
    <message>
        <source>Variable %1 must have the form NAME=VALUE.</source>
        <translation>Variable %1 muss die Form NAME=WERT haben.</translation>
    </message>
    <message>
        <source>Cannot open the folder %1. Check its path and permissions.</source>
        <translation>Der Ordner %1 lässt sich nicht öffnen. Prüfen Sie Pfad und Berechtigungen.</translation>
    </message>
</context>
<context>
    <name>csis::desk::Terminal</name>
    <message>
        <source>Press Enter to close this window.</source>
        <translation>Drücken Sie die Eingabetaste, um dieses Fenster zu schließen.</translation>
    </message>
    <message>
        <source>No terminal program was found. Set TERMINAL, or run this command yourself:

%1</source>
        <translation>Es wurde kein Terminalprogramm gefunden. Setzen Sie TERMINAL oder führen Sie diesen Befehl selbst aus:

%1</translation>
    </message>
</context>
<context>
    <name>csis::editor::AutoIndent</name>
    <message>
        <source>join lines</source>
        <translation>Zeilen verbinden</translation>
    </message>
    <message>
        <source>indent the line</source>
        <translation>Zeile einrücken</translation>
    </message>
    <message>
        <source>paste</source>
        <translation>Einfügen</translation>
    </message>
</context>
<context>
    <name>csis::editor::CompletionPopup</name>
    <message>
        <source>Proposals</source>
        <translation>Vorschläge</translation>
    </message>
</context>
<context>
    <name>csis::editor::EditorDocument</name>
    <message>
        <source>reload from disk</source>
        <translation>von der Platte neu laden</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>Rückgängig: %1</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redo: %1</source>
        <translation>Wiederholen: %1</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
</context>
<context>
    <name>csis::editor::EditorView</name>
    <message>
        <source>Line %1 is very long: it is shown without colours.</source>
        <translation>Zeile %1 ist sehr lang: sie wird ohne Farben gezeigt.</translation>
    </message>
</context>
<context>
    <name>csis::editor::FindBar</name>
    <message>
        <source>Find and replace</source>
        <translation>Suchen und ersetzen</translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation>&amp;Suchen</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Match case</source>
        <translation>Groß- und Kleinschreibung</translation>
    </message>
    <message>
        <source>Whole words</source>
        <translation>Ganze Wörter</translation>
    </message>
    <message>
        <source>Regular expression</source>
        <translation>Regulärer Ausdruck</translation>
    </message>
    <message>
        <source>Previous match (Shift+Enter)</source>
        <translation>Voriger Treffer (Umschalt+Eingabe)</translation>
    </message>
    <message>
        <source>Next match (Enter)</source>
        <translation>Nächster Treffer (Eingabe)</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
    </message>
    <message>
        <source>Re&amp;place</source>
        <translation>&amp;Ersetzen</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersetzen durch</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Replace all</source>
        <translation>Alle ersetzen</translation>
    </message>
    <message>
        <source>&amp;Line</source>
        <translation>&amp;Zeile</translation>
    </message>
    <message>
        <source>Line number</source>
        <translation>Zeilennummer</translation>
    </message>
    <message numerus="yes">
        <source>of %n</source>
        <translation>
            <numerusform>von %n</numerusform>
            <numerusform>von %n</numerusform>
        </translation>
    </message>
    <message>
        <source>no match</source>
        <translation>kein Treffer</translation>
    </message>
    <message numerus="yes">
        <source>%n match(es)</source>
        <translation>
            <numerusform>%n Treffer</numerusform>
            <numerusform>%n Treffer</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>replace %1</source>
        <translation>ersetzen %1</translation>
    </message>
    <message>
        <source>replace all of %1</source>
        <translation>alle %1 ersetzen</translation>
    </message>
    <message numerus="yes">
        <source>%n replaced</source>
        <translation>
            <numerusform>%n ersetzt</numerusform>
            <numerusform>%n ersetzt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n lines</source>
        <translation>
            <numerusform>Es gibt %n Zeile</numerusform>
            <numerusform>Es gibt %n Zeilen</numerusform>
        </translation>
    </message>
    <message>
        <source>Invalid expression: %1</source>
        <translation>Ungültiger Ausdruck: %1</translation>
    </message>
</context>
<context>
    <name>csis::editor::Gutter</name>
    <message>
        <source>Line numbers and marks</source>
        <translation>Zeilennummern und Marken</translation>
    </message>
    <message>
        <source>Added since the last save</source>
        <translation>Seit dem letzten Speichern hinzugefügt</translation>
    </message>
    <message>
        <source>Changed since the last save</source>
        <translation>Seit dem letzten Speichern geändert</translation>
    </message>
    <message>
        <source>Lines above were removed since the last save</source>
        <translation>Zeilen darüber wurden seit dem letzten Speichern entfernt</translation>
    </message>
</context>
<context>
    <name>csis::editor::LineNotes</name>
    <message>
        <source>Quick fix: %1</source>
        <translation>Schnellkorrektur: %1</translation>
    </message>
</context>
<context>
    <name>csis::editor::SecretPeek</name>
    <message>
        <source>The decrypted value is shown</source>
        <translation>Der entschlüsselte Wert wird gezeigt</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>verschlüsselt</translation>
    </message>
</context>
<context>
    <name>csis::editor::YamlEditor</name>
    <message>
        <source>Encrypt this value</source>
        <translation>Diesen Wert verschlüsseln</translation>
    </message>
    <message>
        <source>Text editor</source>
        <translation>Texteditor</translation>
    </message>
    <message>
        <source>Text of %1</source>
        <translation>Text von %1</translation>
    </message>
    <message>
        <source>Fixes</source>
        <translation>Abhilfen</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Ausschneiden</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>Einfügen</translation>
    </message>
    <message>
        <source>Go to definition</source>
        <translation>Zur Definition</translation>
    </message>
    <message>
        <source>Find references</source>
        <translation>Verweise suchen</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen …</translation>
    </message>
    <message>
        <source>Fixes…</source>
        <translation>Abhilfen …</translation>
    </message>
    <message>
        <source>Comment or uncomment</source>
        <translation>Aus- oder einkommentieren</translation>
    </message>
    <message>
        <source>outdent lines</source>
        <translation>Zeilen ausrücken</translation>
    </message>
    <message>
        <source>indent lines</source>
        <translation>Zeilen einrücken</translation>
    </message>
    <message>
        <source>uncomment</source>
        <translation>einkommentieren</translation>
    </message>
    <message>
        <source>comment</source>
        <translation>auskommentieren</translation>
    </message>
    <message>
        <source>move lines</source>
        <translation>Zeilen verschieben</translation>
    </message>
    <message>
        <source>duplicate lines</source>
        <translation>Zeilen verdoppeln</translation>
    </message>
    <message>
        <source>complete %1</source>
        <translation>%1 ergänzen</translation>
    </message>
    <message numerus="yes">
        <source>… %n line(s)</source>
        <translation>
            <numerusform>… %n Zeile</numerusform>
            <numerusform>… %n Zeilen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Fix all %n of this kind</source>
        <translation>
            <numerusform>Alle %n dieser Art beheben</numerusform>
            <numerusform>Alle %n dieser Art beheben</numerusform>
        </translation>
    </message>
    <message>
        <source>No problem at the cursor</source>
        <translation>Kein Problem an der Cursorposition</translation>
    </message>
    <message>
        <source>No quick fix is available</source>
        <translation>Keine Schnellkorrektur verfügbar</translation>
    </message>
    <message>
        <source>Show the decrypted value</source>
        <translation>Entschlüsselten Wert anzeigen</translation>
    </message>
</context>
<context>
    <name>csis::events::Notice</name>
    <message>
        <source>The meta-state has records that sandbox runs of an older version wrote.</source>
        <translation>Der Meta-Zustand enthält Einträge aus Sandbox-Läufen einer älteren Version.</translation>
    </message>
    <message>
        <source>The AWS account could not be confirmed: {cause}</source>
        <translation>Das AWS-Konto konnte nicht bestätigt werden: {cause}</translation>
    </message>
    <message>
        <source>Backups or schedules do not work, because the role {role} does not exist.</source>
        <translation>Sicherungen oder Zeitpläne funktionieren nicht, weil die Rolle {role} nicht existiert.</translation>
    </message>
    <message>
        <source>Nothing keeps other runs out while this one works, so the plan is checked again before each step. Cause: {cause}</source>
        <translation>Nichts hält andere Läufe fern, während dieser arbeitet. Daher wird der Plan vor jedem Schritt erneut geprüft. Ursache: {cause}</translation>
    </message>
    <message>
        <source>It was not checked whether an interrupted apply has left resources behind: {cause}</source>
        <translation>Es wurde nicht geprüft, ob ein unterbrochenes Anwenden Ressourcen hinterlassen hat: {cause}</translation>
    </message>
    <message>
        <source>Instance {item} is no longer managed, so it stays, with its storages and the account&apos;s roles. To include it, first bring it back and apply.</source>
        <translation>Die Instanz {item} wird nicht mehr verwaltet und bleibt daher mit ihren Speichern und den Rollen des Kontos bestehen. Um sie einzubeziehen, holen Sie sie zuerst zurück und wenden Sie an.</translation>
    </message>
    <message>
        <source>The backup policy of storage {item} is in error, so it takes and deletes no snapshots. State shows the cause. Snapshots that came due meanwhile stay until you delete them.</source>
        <translation>Die Sicherungsrichtlinie des Speichers {item} ist fehlerhaft und erstellt und löscht daher keine Snapshots. „Zustand“ zeigt die Ursache. Inzwischen fällige Snapshots bleiben, bis Sie sie löschen.</translation>
    </message>
    <message>
        <source>The higher `keep_days` of storage {item} applies only to new snapshots. To keep an existing one, restore it as a new storage.</source>
        <translation>Der höhere Wert von `keep_days` des Speichers {item} gilt nur für neue Snapshots. Um einen vorhandenen zu behalten, stellen Sie ihn als neuen Speicher wieder her.</translation>
    </message>
    <message>
        <source>These instances have an unencrypted root volume: {instances}. Replacing an instance gives it an encrypted one, and the files on the old one are lost.</source>
        <translation>Diese Instanzen haben ein unverschlüsseltes Root-Volume: {instances}. Beim Ersetzen erhält eine Instanz ein verschlüsseltes, und die Dateien auf dem alten gehen verloren.</translation>
    </message>
    <message>
        <source>warning: %1</source>
        <translation>Warnung: %1</translation>
    </message>
    <message>
        <source>Your edits are not committed yet. Share them, or your colleagues will lack them.</source>
        <translation>Ihre Änderungen sind noch nicht committet. Teilen Sie sie, sonst fehlen sie Ihrem Team.</translation>
    </message>
</context>
<context>
    <name>csis::files</name>
    <message>
        <source>%1 cannot be removed</source>
        <translation>%1 kann nicht entfernt werden</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>%1 kann nicht geschrieben werden</translation>
    </message>
    <message>
        <source>nothing to materialize at %1</source>
        <translation>unter %1 ist nichts zu entfalten</translation>
    </message>
    <message>
        <source>%1 is not below %2</source>
        <translation>%1 liegt nicht unter %2</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>%1 kann nicht geschrieben werden: %2</translation>
    </message>
    <message>
        <source>the example trees are not at %1; set CSIS_DATA_DIR</source>
        <translation>die Beispielbäume liegen nicht unter %1; setzen Sie CSIS_DATA_DIR</translation>
    </message>
    <message>
        <source>unknown template &apos;%1&apos;; known: %2</source>
        <translation>unbekannte Vorlage „%1“; bekannt sind: %2</translation>
    </message>
    <message>
        <source>%1 is there already; nothing was written</source>
        <translation>%1 gibt es schon; nichts wurde geschrieben</translation>
    </message>
    <message>
        <source>the folder cannot be made</source>
        <translation>der Ordner kann nicht angelegt werden</translation>
    </message>
    <message>
        <source>%1 is too large to be compared</source>
        <translation>%1 ist zu groß für einen Vergleich</translation>
    </message>
    <message>
        <source>%1 cannot be read: permission denied</source>
        <translation>%1 kann nicht gelesen werden: keine Berechtigung</translation>
    </message>
    <message>
        <source>%1 is a link to a file that does not exist</source>
        <translation>%1 ist ein Verweis auf eine Datei, die es nicht gibt</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 gibt es nicht</translation>
    </message>
    <message>
        <source>%1 is a folder</source>
        <translation>%1 ist ein Ordner</translation>
    </message>
    <message>
        <source>%1 is not a regular file</source>
        <translation>%1 ist keine reguläre Datei</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>%1 kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>%1 is not a directory</source>
        <translation>%1 ist kein Verzeichnis</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>%1 kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>%1 is a link or a file instead of a directory; remove it</source>
        <translation>%1 ist ein Link oder eine Datei statt eines Verzeichnisses; entfernen Sie den Eintrag</translation>
    </message>
    <message>
        <source>%1 contains encrypted values, which can only be decrypted into %2</source>
        <translation>%1 enthält verschlüsselte Werte, die nur nach %2 entschlüsselt werden dürfen</translation>
    </message>
    <message>
        <source>%1; %2 could not be restored and remains re-encrypted</source>
        <translation>%1; %2 ließ sich nicht wiederherstellen und bleibt neu verschlüsselt</translation>
    </message>
</context>
<context>
    <name>csis::forms::ComboEditor</name>
    <message>
        <source>Go to definition</source>
        <translation>Zur Definition</translation>
    </message>
    <message>
        <source>Go to the definition of %1</source>
        <translation>Zur Definition von %1</translation>
    </message>
</context>
<context>
    <name>csis::forms::EntriesPanel</name>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>Add to %1</source>
        <translation>Zu %1 hinzufügen</translation>
    </message>
    <message>
        <source>remove from %1 of %2</source>
        <translation>aus %1 von %2 entfernen</translation>
    </message>
    <message>
        <source>reorder %1 of %2</source>
        <translation>%1 von %2 umordnen</translation>
    </message>
    <message>
        <source>%1, entry %2: %3</source>
        <translation>%1, Eintrag %2: %3</translation>
    </message>
    <message>
        <source>Do not add</source>
        <translation>Nicht hinzufügen</translation>
    </message>
    <message>
        <source>New entry of %1: %2</source>
        <translation>Neuer Eintrag von %1: %2</translation>
    </message>
    <message>
        <source>add to %1 of %2</source>
        <translation>zu %1 von %2 hinzufügen</translation>
    </message>
</context>
<context>
    <name>csis::forms::FeatureSwitch</name>
    <message>
        <source>On</source>
        <translation>Ein</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Aus</translation>
    </message>
</context>
<context>
    <name>csis::forms::FieldEditor</name>
    <message>
        <source>set %1 of %2</source>
        <translation>%1 von %2 setzen</translation>
    </message>
    <message>
        <source>add to %1 of %2</source>
        <translation>zu %1 von %2 hinzufügen</translation>
    </message>
    <message>
        <source>remove from %1 of %2</source>
        <translation>aus %1 von %2 entfernen</translation>
    </message>
    <message numerus="yes">
        <source>%n entries</source>
        <translation>
            <numerusform>%n Eintrag</numerusform>
            <numerusform>%n Einträge</numerusform>
        </translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>verschlüsselt</translation>
    </message>
    <message>
        <source>Show in YAML</source>
        <translation>In YAML anzeigen</translation>
    </message>
    <message>
        <source>Show %1 in YAML</source>
        <translation>%1 in YAML anzeigen</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>nicht gesetzt</translation>
    </message>
    <message>
        <source>Encrypted. View or change it in the editor.</source>
        <translation>Verschlüsselt. Im Editor ansehen oder ändern.</translation>
    </message>
</context>
<context>
    <name>csis::forms::FieldRow</name>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>verschlüsselt</translation>
    </message>
    <message>
        <source>remove %1 of %2</source>
        <translation>%1 von %2 entfernen</translation>
    </message>
    <message>
        <source>In effect: %1</source>
        <translation>Wirksam: %1</translation>
    </message>
    <message>
        <source>Has no effect: nothing reads it.</source>
        <translation>Ohne Wirkung: nichts liest es.</translation>
    </message>
    <message>
        <source>Does not apply to this item.</source>
        <translation>Gilt nicht für diesen Eintrag.</translation>
    </message>
</context>
<context>
    <name>csis::forms::FieldsPanel</name>
    <message>
        <source>Hide the keys that are not set</source>
        <translation>Nicht gesetzte Schlüssel verbergen</translation>
    </message>
    <message>
        <source>Show the keys that are not set</source>
        <translation>Nicht gesetzte Schlüssel zeigen</translation>
    </message>
    <message>
        <source>Unknown keys</source>
        <translation>Unbekannte Schlüssel</translation>
    </message>
    <message>
        <source>Show this key in YAML</source>
        <translation>Diesen Schlüssel in YAML anzeigen</translation>
    </message>
    <message>
        <source>Show %1 in YAML</source>
        <translation>%1 in YAML anzeigen</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>Erweitert</translation>
    </message>
</context>
<context>
    <name>csis::forms::ItemForm</name>
    <message>
        <source>Form of the selected item</source>
        <translation>Formular des gewählten Eintrags</translation>
    </message>
    <message>
        <source>No item is selected</source>
        <translation>Kein Eintrag gewählt</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Select an item in the outline, or put the cursor inside one, to edit its fields here.</source>
        <translation>Wählen Sie einen Eintrag in der Gliederung oder setzen Sie den Cursor hinein, um hier seine Felder zu bearbeiten.</translation>
    </message>
</context>
<context>
    <name>csis::forms::LineEditor</name>
    <message>
        <source>Reveal</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>Reveal %1</source>
        <translation>%1 zeigen</translation>
    </message>
    <message>
        <source>Hide</source>
        <translation>Verbergen</translation>
    </message>
    <message>
        <source>This value comes from *%1; change it there.</source>
        <translation>Dieser Wert kommt von *%1; ändern Sie ihn dort.</translation>
    </message>
    <message>
        <source>This value can only be changed in the editor.</source>
        <translation>Dieser Wert lässt sich nur im Editor ändern.</translation>
    </message>
</context>
<context>
    <name>csis::forms::ListEditor</name>
    <message>
        <source>Add to %1</source>
        <translation>Zu %1 hinzufügen</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>%1, entry %2</source>
        <translation>%1, Eintrag %2</translation>
    </message>
    <message>
        <source>reorder %1 of %2</source>
        <translation>%1 von %2 umordnen</translation>
    </message>
</context>
<context>
    <name>csis::forms::MapEditor</name>
    <message>
        <source>Add to %1</source>
        <translation>Zu %1 hinzufügen</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Key %1 of %2</source>
        <translation>Schlüssel %1 von %2</translation>
    </message>
    <message>
        <source>value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Value %1 of %2</source>
        <translation>Wert %1 von %2</translation>
    </message>
    <message>
        <source>Remove this entry of %1</source>
        <translation>Diesen Eintrag von %1 entfernen</translation>
    </message>
</context>
<context>
    <name>csis::forms::PublicKeysEditor</name>
    <message>
        <source>Add from a file…</source>
        <translation>Aus Datei hinzufügen…</translation>
    </message>
    <message>
        <source>Without a key, this user cannot log in.</source>
        <translation>Ohne Schlüssel ist keine Anmeldung möglich.</translation>
    </message>
</context>
<context>
    <name>csis::forms::RowTools</name>
    <message>
        <source>Move up in %1 (Alt+Up)</source>
        <translation>In %1 nach oben (Alt+Auf)</translation>
    </message>
    <message>
        <source>Move down in %1 (Alt+Down)</source>
        <translation>In %1 nach unten (Alt+Ab)</translation>
    </message>
    <message>
        <source>Remove this entry of %1</source>
        <translation>Diesen Eintrag von %1 entfernen</translation>
    </message>
</context>
<context>
    <name>csis::forms::Sections</name>
    <message>
        <source>Storage</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugang</translation>
    </message>
    <message>
        <source>Software</source>
        <translation>Software</translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>Zeitplan</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Sicherungen</translation>
    </message>
    <message>
        <source>Protection</source>
        <translation>Schutz</translation>
    </message>
    <message>
        <source>Other settings</source>
        <translation>Weitere Einstellungen</translation>
    </message>
    <message>
        <source>Capacity</source>
        <translation>Kapazität</translation>
    </message>
</context>
<context>
    <name>csis::forms::SuggestionList</name>
    <message>
        <source>Suggestions</source>
        <translation>Vorschläge</translation>
    </message>
    <message>
        <source>Show suggestions</source>
        <translation>Vorschläge anzeigen</translation>
    </message>
</context>
<context>
    <name>csis::forms::SwitchEditor</name>
    <message>
        <source>On</source>
        <translation>Ein</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Aus</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>nicht gesetzt</translation>
    </message>
</context>
<context>
    <name>csis::gate</name>
    <message>
        <source>it is not a file that `plan --out` wrote</source>
        <translation>diese Datei stammt nicht von `plan --out`</translation>
    </message>
    <message>
        <source>NOT REVIEWED: the reviewed run has no plan for this root module. Plan again and review that plan.</source>
        <translation>NOT REVIEWED: Der geprüfte Lauf hat keinen Plan für dieses Root-Modul. Planen Sie erneut und prüfen Sie diesen Plan.</translation>
    </message>
    <message>
        <source>NOT REVIEWED: the plan differs from the reviewed one. Plan again and review that plan.</source>
        <translation>NOT REVIEWED: Der Plan weicht vom geprüften ab. Planen Sie erneut und prüfen Sie diesen Plan.</translation>
    </message>
    <message>
        <source>the state is not a JSON state of format 4</source>
        <translation>der Zustand ist kein JSON-Zustand im Format 4</translation>
    </message>
    <message>
        <source>its root volume would be deleted with the instance</source>
        <translation>das Root-Volume würde mit der Instanz gelöscht</translation>
    </message>
    <message>
        <source>its root volume cannot shrink</source>
        <translation>das Root-Volume kann nicht verkleinert werden</translation>
    </message>
    <message>
        <source>a data volume would be deleted with the instance</source>
        <translation>ein Daten-Volume würde mit der Instanz gelöscht</translation>
    </message>
    <message>
        <source>termination protection would be disabled</source>
        <translation>der Beendigungsschutz würde ausgeschaltet</translation>
    </message>
    <message>
        <source>stop protection would be disabled</source>
        <translation>der Stoppschutz würde ausgeschaltet</translation>
    </message>
    <message>
        <source>an operating system shutdown would terminate it</source>
        <translation>das Herunterfahren des Betriebssystems würde die Instanz beenden</translation>
    </message>
    <message>
        <source>its metadata, including credentials, would be readable without a token</source>
        <translation>die Metadaten samt Zugangsdaten wären ohne Token lesbar</translation>
    </message>
    <message>
        <source>its metadata would be readable over more hops</source>
        <translation>die Metadaten wären über mehr Hops lesbar</translation>
    </message>
    <message>
        <source>another security group would open it to others</source>
        <translation>eine weitere Sicherheitsgruppe würde anderen Zugang geben</translation>
    </message>
    <message>
        <source>it would get a public address, so it could reach the internet, and every port that its security groups open to all could be reached</source>
        <translation>die Instanz bekäme eine öffentliche Adresse, sodass sie das Internet erreichen könnte und jeder Port erreichbar wäre, den ihre Sicherheitsgruppen für alle öffnen</translation>
    </message>
    <message>
        <source>its IAM permissions would change</source>
        <translation>die IAM-Berechtigungen würden sich ändern</translation>
    </message>
    <message>
        <source>it would accept traffic for other addresses</source>
        <translation>Datenverkehr für andere Adressen würde angenommen</translation>
    </message>
    <message>
        <source>the volume would be detached without being unmounted</source>
        <translation>das Volume würde getrennt, ohne ausgehängt zu sein</translation>
    </message>
    <message>
        <source>the instance would keep running while the volume is detached</source>
        <translation>die Instanz liefe weiter, während das Volume getrennt wird</translation>
    </message>
    <message>
        <source>no snapshot would be taken before it is deleted</source>
        <translation>vor dem Löschen würde kein Snapshot erstellt</translation>
    </message>
    <message>
        <source>it might be too small for its data; if it was enlarged elsewhere, raise `size` to match</source>
        <translation>das Volume könnte für seine Daten zu klein sein; wenn es anderswo vergrößert wurde, erhöhen Sie `size` entsprechend</translation>
    </message>
    <message>
        <source>its new snapshots would be deleted sooner</source>
        <translation>neue Snapshots würden früher gelöscht</translation>
    </message>
    <message>
        <source>a replication could overwrite it</source>
        <translation>eine Replikation könnte die Daten überschreiben</translation>
    </message>
    <message>
        <source>it would not be backed up any more</source>
        <translation>die Daten würden nicht mehr gesichert</translation>
    </message>
    <message>
        <source>everyone could reach it</source>
        <translation>alle hätten Zugang</translation>
    </message>
    <message>
        <source>others could reach it</source>
        <translation>andere hätten Zugang</translation>
    </message>
    <message>
        <source>others could access its objects</source>
        <translation>andere könnten auf die Objekte zugreifen</translation>
    </message>
    <message>
        <source>public ACLs would be allowed</source>
        <translation>öffentliche ACLs wären erlaubt</translation>
    </message>
    <message>
        <source>a public policy would be allowed</source>
        <translation>eine öffentliche Richtlinie wäre erlaubt</translation>
    </message>
    <message>
        <source>public ACLs would take effect</source>
        <translation>öffentliche ACLs würden wirksam</translation>
    </message>
    <message>
        <source>a public policy would apply to everyone</source>
        <translation>eine öffentliche Richtlinie würde für alle gelten</translation>
    </message>
    <message>
        <source>ACLs would be enabled again</source>
        <translation>ACLs würden wieder eingeschaltet</translation>
    </message>
    <message>
        <source>everyone could access its objects</source>
        <translation>alle könnten auf die Objekte zugreifen</translation>
    </message>
    <message>
        <source>new objects would use another encryption algorithm</source>
        <translation>neue Objekte würden ein anderes Verschlüsselungsverfahren verwenden</translation>
    </message>
    <message>
        <source>new objects would be encrypted with another key</source>
        <translation>neue Objekte würden mit einem anderen Schlüssel verschlüsselt</translation>
    </message>
    <message>
        <source>overwritten or deleted objects could not be recovered</source>
        <translation>überschriebene oder gelöschte Objekte wären nicht wiederherstellbar</translation>
    </message>
    <message>
        <source>versions could be deleted without a second factor</source>
        <translation>Versionen könnten ohne zweiten Faktor gelöscht werden</translation>
    </message>
    <message>
        <source>objects would be locked for a shorter time</source>
        <translation>Objekte wären kürzer gesperrt</translation>
    </message>
    <message>
        <source>locks could be lifted</source>
        <translation>Sperren könnten aufgehoben werden</translation>
    </message>
    <message>
        <source>objects that were kept would expire</source>
        <translation>bisher aufbewahrte Objekte würden ablaufen</translation>
    </message>
    <message>
        <source>objects would expire sooner</source>
        <translation>Objekte würden früher ablaufen</translation>
    </message>
    <message>
        <source>the object would be overwritten</source>
        <translation>das Objekt würde überschrieben</translation>
    </message>
    <message>
        <source>it would allow more inbound traffic</source>
        <translation>mehr eingehender Datenverkehr wäre erlaubt</translation>
    </message>
    <message>
        <source>it would allow more outbound traffic</source>
        <translation>mehr ausgehender Datenverkehr wäre erlaubt</translation>
    </message>
    <message>
        <source>it would allow other inbound traffic</source>
        <translation>anderer eingehender Datenverkehr wäre erlaubt</translation>
    </message>
    <message>
        <source>it would allow traffic for more addresses</source>
        <translation>Datenverkehr wäre für mehr Adressen erlaubt</translation>
    </message>
    <message>
        <source>destroying it would delete its contents</source>
        <translation>beim Löschen ginge auch der Inhalt verloren</translation>
    </message>
    <message>
        <source>deletion protection would be disabled</source>
        <translation>der Löschschutz würde ausgeschaltet</translation>
    </message>
    <message>
        <source>its data would be deleted sooner</source>
        <translation>die Daten würden früher gelöscht</translation>
    </message>
    <message>
        <source>its backups would be deleted sooner</source>
        <translation>die Sicherungen würden früher gelöscht</translation>
    </message>
    <message>
        <source>its deletion could be undone for a shorter time</source>
        <translation>das Löschen ließe sich nur noch kürzer rückgängig machen</translation>
    </message>
    <message>
        <source>its data would not be encrypted</source>
        <translation>die Daten wären nicht verschlüsselt</translation>
    </message>
    <message>
        <source>new instances in it would get public addresses</source>
        <translation>neue Instanzen darin bekämen öffentliche Adressen</translation>
    </message>
</context>
<context>
    <name>csis::lifecycle</name>
    <message>
        <source>a newer version wrote the backend&apos;s meta-state; upgrade first</source>
        <translation>eine neuere Version hat den Meta-Zustand des Backends geschrieben; aktualisieren Sie zuerst das Programm</translation>
    </message>
    <message>
        <source>the backend&apos;s meta-state is damaged; restore it from a backup</source>
        <translation>der Meta-Zustand des Backends ist beschädigt; stellen Sie ihn aus einer Sicherung wieder her</translation>
    </message>
    <message>
        <source>%1 (instances)</source>
        <translation>%1 (Instanzen)</translation>
    </message>
    <message>
        <source>%1 (storages)</source>
        <translation>%1 (Speicher)</translation>
    </message>
</context>
<context>
    <name>csis::lifecycle::InstanceUpdates</name>
    <message>
        <source>remove a key of %1</source>
        <translation>einen Schlüssel von %1 entfernen</translation>
    </message>
    <message>
        <source>remove sudo from %1</source>
        <translation>%1 sudo entziehen</translation>
    </message>
    <message>
        <source>add a key of %1</source>
        <translation>einen Schlüssel von %1 hinzufügen</translation>
    </message>
    <message>
        <source>give sudo to %1</source>
        <translation>%1 sudo gewähren</translation>
    </message>
    <message>
        <source>set up the account of %1</source>
        <translation>das Konto von %1 einrichten</translation>
    </message>
    <message>
        <source>update the account of %1</source>
        <translation>das Konto von %1 aktualisieren</translation>
    </message>
    <message>
        <source>remove the access of %1 and end their sessions</source>
        <translation>%1 den Zugang entziehen und die Sitzungen beenden</translation>
    </message>
    <message>
        <source>add the account of %1</source>
        <translation>das Konto von %1 anlegen</translation>
    </message>
    <message>
        <source>grow the root file system to %1 GiB</source>
        <translation>das Root-Dateisystem auf %1 GiB vergrößern</translation>
    </message>
    <message>
        <source>grow the file system of %1 to %2 GiB</source>
        <translation>das Dateisystem von %1 auf %2 GiB vergrößern</translation>
    </message>
    <message>
        <source>mount %1</source>
        <translation>%1 einhängen</translation>
    </message>
    <message>
        <source>set up fetching the accounts at boot</source>
        <translation>das Abrufen der Konten beim Start einrichten</translation>
    </message>
    <message>
        <source>Access to instance &apos;%1&apos; is not yet revoked for %2.</source>
        <translation>Der Zugang zur Instanz „%1“ ist für %2 noch nicht entzogen.</translation>
    </message>
    <message>
        <source>Pending on instance &apos;%1&apos;: %2.</source>
        <translation>Ausstehend auf der Instanz „%1“: %2.</translation>
    </message>
    <message>
        <source>An apply does this while the instance is running.</source>
        <translation>Das Anwenden erledigt dies, solange die Instanz läuft.</translation>
    </message>
    <message>
        <source>rename the account and home of %1 to %2, and end their sessions</source>
        <translation>Konto und Home-Verzeichnis von %1 in %2 umbenennen und die Sitzungen beenden</translation>
    </message>
    <message>
        <source>confirm its first boot</source>
        <translation>den ersten Start bestätigen</translation>
    </message>
    <message>
        <source>install the reconciler</source>
        <translation>den Reconciler installieren</translation>
    </message>
    <message>
        <source>check its accounts and mounts</source>
        <translation>Konten und Einhängepunkte prüfen</translation>
    </message>
    <message>
        <source>User &apos;%1&apos; has the uid that &apos;%2&apos; has on instance &apos;%3&apos;. For the same person, add `moved_from: [%2]`. Otherwise give &apos;%1&apos; another uid.</source>
        <translation>Der Benutzer „%1“ hat die UID, die „%2“ auf der Instanz „%3“ hat. Ist es dieselbe Person, ergänzen Sie `moved_from: [%2]`. Geben Sie „%1“ andernfalls eine andere UID.</translation>
    </message>
    <message>
        <source>install %1</source>
        <translation>%1 installieren</translation>
    </message>
    <message>
        <source>turn on security updates</source>
        <translation>Sicherheitsupdates einschalten</translation>
    </message>
    <message>
        <source>turn off security updates</source>
        <translation>Sicherheitsupdates ausschalten</translation>
    </message>
    <message>
        <source>stop it after %1 idle minutes</source>
        <translation>nach %1 Minuten Leerlauf stoppen</translation>
    </message>
    <message>
        <source>turn off idle stop</source>
        <translation>Leerlaufstopp ausschalten</translation>
    </message>
    <message>
        <source>move the homes to %1, with logins closed meanwhile</source>
        <translation>die Home-Verzeichnisse nach %1 verschieben; Anmeldungen sind solange gesperrt</translation>
    </message>
    <message>
        <source>stop managing %1, without uninstalling anything</source>
        <translation>%1 nicht mehr verwalten, ohne etwas zu deinstallieren</translation>
    </message>
    <message>
        <source>install idle stop, without which it keeps running</source>
        <translation>den Stopp bei Leerlauf einrichten, ohne den sie weiterläuft</translation>
    </message>
    <message>
        <source>set up Docker, which gives every user root access</source>
        <translation>Docker einrichten, was jedem Benutzer Root-Zugriff gibt</translation>
    </message>
    <message>
        <source>take Docker from its users, and end the sessions of those without sudo</source>
        <translation>den Benutzern Docker entziehen und die Sitzungen derer ohne sudo beenden</translation>
    </message>
    <message>
        <source>leave their containers running; check `docker ps`</source>
        <translation>ihre Container weiterlaufen lassen; prüfen Sie `docker ps`</translation>
    </message>
    <message>
        <source>start managing the accounts of %1, and set their undeclared keys aside</source>
        <translation>die Konten von %1 künftig verwalten und ihre nicht deklarierten Schlüssel beiseitelegen</translation>
    </message>
    <message>
        <source>remove the access of any other member of group %1</source>
        <translation>allen anderen Mitgliedern der Gruppe %1 den Zugang entziehen</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is stopped, and cannot rename &apos;%2&apos; by itself before it has the reconciler. Run `%3`, and apply again.</source>
        <translation>Die Instanz „%1“ ist gestoppt und kann „%2“ ohne den Reconciler nicht selbst umbenennen. Führen Sie `%3` aus und wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>An apply does this only with `config.live_updates: true` and `session_mechanism: ssm`. Set them, or run `%1`.</source>
        <translation>Das Anwenden erledigt dies nur mit `config.live_updates: true` und `session_mechanism: ssm`. Setzen Sie beides, oder führen Sie `%1` aus.</translation>
    </message>
</context>
<context>
    <name>csis::lifecycle::IntentReviewer</name>
    <message>
        <source>Removing storage &apos;%1&apos; would delete the bucket that storage &apos;%2&apos; declares. If this is a rename, add `moved_from: [%1]` to &apos;%2&apos;. Otherwise give &apos;%2&apos; another bucket_name.</source>
        <translation>Das Entfernen von Speicher „%1“ würde den Bucket löschen, den Speicher „%2“ deklariert. Bei einer Umbenennung ergänzen Sie `moved_from: [%1]` in „%2“. Andernfalls geben Sie „%2“ einen anderen bucket_name.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; was retained with another type or bucket. Declare it as it was to import it, or give the new storage another name.</source>
        <translation>Speicher „%1“ wurde mit anderem Typ oder Bucket beibehalten. Deklarieren Sie ihn wie zuvor, um ihn zu importieren, oder nennen Sie den neuen Speicher anders.</translation>
    </message>
    <message>
        <source>The %1 was applied by builder &apos;%2&apos; and now names builder &apos;%3&apos;, which would create an empty copy. Change it back. To move it, apply it with `on_remove: retain`, remove the entry and apply, then declare it under &apos;%3&apos;.</source>
        <translation>%1 wurde von Builder „%2“ angewendet und nennt jetzt Builder „%3“, der eine leere Kopie erstellen würde. Nehmen Sie das zurück. Zum Verschieben wenden Sie den Eintrag mit `on_remove: retain` an, entfernen ihn, wenden erneut an und deklarieren ihn dann unter „%3“.</translation>
    </message>
    <message>
        <source>The rename of &apos;%1&apos; to &apos;%2&apos; is not applied yet. Apply it before you use the name &apos;%1&apos; again.</source>
        <translation>Die Umbenennung von „%1“ in „%2“ ist noch nicht angewendet. Wenden Sie sie an, bevor Sie den Namen „%1“ wieder verwenden.</translation>
    </message>
    <message>
        <source>The %1 is protected, and this run would destroy it. To destroy it, first apply its entry with `protect: false`.</source>
        <translation>%1 ist geschützt und würde durch diesen Lauf gelöscht. Zum Löschen wenden Sie den Eintrag zuerst mit `protect: false` an.</translation>
    </message>
    <message>
        <source>Removed: %1. Added: %2.</source>
        <translation>Entfernt: %1. Hinzugefügt: %2.</translation>
    </message>
    <message>
        <source>If this is a rename, run again with --move to keep the resource and its data.</source>
        <translation>Bei einer Umbenennung wiederholen Sie den Lauf mit --move, um die Ressource und ihre Daten zu behalten.</translation>
    </message>
    <message>
        <source>Treat as a rename</source>
        <translation>Als Umbenennung behandeln</translation>
    </message>
    <message>
        <source>Add `moved_from: [old name]` to each entry that you renamed.</source>
        <translation>Ergänzen Sie `moved_from: [alter Name]` in jedem umbenannten Eintrag.</translation>
    </message>
    <message>
        <source>To remove the old and create the new, run again with --no-move.</source>
        <translation>Um die alte Ressource zu entfernen und die neue zu erstellen, wiederholen Sie den Lauf mit --no-move.</translation>
    </message>
    <message>
        <source>Remove the old and create the new</source>
        <translation>Alte Ressource entfernen und neue erstellen</translation>
    </message>
    <message>
        <source>The file that declared %1 is empty or missing.</source>
        <translation>Die Datei, die %1 deklariert hat, ist leer oder fehlt.</translation>
    </message>
    <message>
        <source>%1 applied entries are no longer declared: %2.</source>
        <translation>%1 angewendete Einträge sind nicht mehr deklariert: %2.</translation>
    </message>
    <message>
        <source>Restore what is missing, or confirm the destroy with --allow-removals %1.</source>
        <translation>Stellen Sie das Fehlende wieder her oder bestätigen Sie das Löschen mit --allow-removals %1.</translation>
    </message>
    <message>
        <source>Confirm the removals</source>
        <translation>Entfernen bestätigen</translation>
    </message>
    <message>
        <source>&apos;%1&apos; and &apos;%2&apos; list each other in `moved_from`, but names cannot be swapped in one apply. Go through a third name and apply after each rename. If the swap is already applied, remove both names from `moved_from`.</source>
        <translation>&apos;%1&apos; und &apos;%2&apos; nennen einander in `moved_from`, aber Namen lassen sich nicht in einem Schritt tauschen. Verwenden Sie einen dritten Namen und wenden Sie jede Umbenennung einzeln an. Ist der Tausch bereits angewendet, entfernen Sie beide Namen aus `moved_from`.</translation>
    </message>
    <message>
        <source>&apos;%2&apos; lists &apos;%1&apos; in `moved_from`, but another resource still has the name &apos;%2&apos;, so this run would remove &apos;%1&apos;. To rename it, undo that edit, first rename or remove the old &apos;%2&apos;, and apply. To remove &apos;%1&apos;, delete it from `moved_from`.</source>
        <translation>&apos;%2&apos; nennt &apos;%1&apos; in `moved_from`, aber eine andere Ressource heißt noch &apos;%2&apos;. Dieser Lauf würde daher &apos;%1&apos; entfernen. Zum Umbenennen machen Sie die Änderung rückgängig, benennen zuerst das alte &apos;%2&apos; um oder entfernen es, und wenden das an. Um &apos;%1&apos; zu entfernen, löschen Sie es aus `moved_from`.</translation>
    </message>
    <message>
        <source>Create it without the data</source>
        <translation>Ohne die Daten anlegen</translation>
    </message>
    <message>
        <source>Restore it from the snapshot</source>
        <translation>Aus dem Snapshot wiederherstellen</translation>
    </message>
    <message>
        <source>The %1 is declared, but `removed` requests its deletion.</source>
        <translation>%1 ist deklariert, aber `removed` fordert die Löschung an.</translation>
    </message>
    <message>
        <source>Withdraw the request</source>
        <translation>Anforderung zurückziehen</translation>
    </message>
    <message>
        <source>Delete it</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>The %1 still exists, but its builder &apos;%2&apos; is no longer declared. Put the builder back, and keep it until an apply has removed its resources.</source>
        <translation>%1 existiert noch, aber der Builder „%2“ ist nicht mehr deklariert. Stellen Sie den Builder wieder her und behalten Sie ihn, bis ein Anwenden seine Ressourcen entfernt hat.</translation>
    </message>
    <message>
        <source>The %1 (%2) is deployed, but no longer declared. %3</source>
        <translation>%1 (%2) ist bereitgestellt, aber nicht mehr deklariert. %3</translation>
    </message>
    <message>
        <source>Restore the entry</source>
        <translation>Eintrag wiederherstellen</translation>
    </message>
    <message>
        <source>Stop managing it</source>
        <translation>Nicht mehr verwalten</translation>
    </message>
    <message>
        <source>To cancel the restore, remove `replaces_volume`.</source>
        <translation>Entfernen Sie `replaces_volume`, um die Wiederherstellung abzubrechen.</translation>
    </message>
    <message>
        <source>Get all volumes back</source>
        <translation>Alle Volumes wiederherstellen</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; cannot move to &apos;%3&apos;, because &apos;%2&apos; stays in AWS with its volumes. Apply the move before you remove &apos;%2&apos;.</source>
        <translation>Der Speicher „%1“ kann nicht zu „%3“ wechseln, weil „%2“ samt Volumes in AWS bleibt. Wenden Sie den Wechsel an, bevor Sie „%2“ entfernen.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is protected, so its volume cannot be replaced. First apply it with `protect: false`.</source>
        <translation>Der Speicher „%1“ ist geschützt, daher kann sein Volume nicht ersetzt werden. Wenden Sie ihn zuerst mit `protect: false` an.</translation>
    </message>
    <message>
        <source>Apply the removal or the replacement of instance &apos;%1&apos; before you restore &apos;%2&apos;.</source>
        <translation>Wenden Sie das Entfernen oder Ersetzen der Instanz „%1“ an, bevor Sie „%2“ wiederherstellen.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; could not mount a new volume for &apos;%2&apos;. First apply with live updates while it is running, or restore the snapshot with --as.</source>
        <translation>Die Instanz „%1“ könnte kein neues Volume für „%2“ einhängen. Wenden Sie zuerst mit Live-Aktualisierungen an, während sie läuft, oder stellen Sie den Snapshot mit --as wieder her.</translation>
    </message>
    <message>
        <source>Storage &apos;%2&apos; would leave the zone without instance &apos;%1&apos;. Run `%3`.</source>
        <translation>Der Speicher „%2“ würde die Zone ohne die Instanz „%1“ verlassen. Führen Sie `%3` aus.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; was deleted, and its data is in snapshot %2. To restore it, run `%4`, or apply with --restore-volumes for all such volumes. To create the volume without that data, apply with --allow-change %3=recreate.</source>
        <translation>Der Speicher „%1“ wurde gelöscht, und seine Daten liegen im Snapshot %2. Führen Sie `%4` aus, um ihn wiederherzustellen, oder wenden Sie für alle solchen Volumes mit --restore-volumes an. Um das Volume ohne diese Daten zu erstellen, wenden Sie mit --allow-change %3=recreate an.</translation>
    </message>
    <message>
        <source>Storage %1 was deleted, and its data is in snapshot %2.</source>
        <translation>Der Speicher %1 wurde gelöscht, und seine Daten liegen im Snapshot %2.</translation>
    </message>
    <message>
        <source>If this is a rename, the resource and its data can be kept.</source>
        <translation>Wenn das eine Umbenennung ist, können die Ressource und ihre Daten erhalten bleiben.</translation>
    </message>
    <message>
        <source>Restore what is missing, or confirm that it is to be deleted.</source>
        <translation>Stellen Sie das Fehlende wieder her, oder bestätigen Sie, dass es gelöscht werden soll.</translation>
    </message>
    <message>
        <source>%1 cannot change its `type`, because it would be created again empty. Undo the edit, or declare a new storage and copy the data.</source>
        <translation>%1 kann seinen `type` nicht ändern, weil er leer neu angelegt würde. Nehmen Sie die Änderung zurück, oder deklarieren Sie einen neuen Speicher und kopieren Sie die Daten.</translation>
    </message>
</context>
<context>
    <name>csis::lifecycle::ProjectComparison</name>
    <message>
        <source>The resources in meta-state belong to project &apos;%1&apos;, but `id` is now &apos;%2&apos;.
  If this is a copy that should get resources of its own, run `%3`.
  If you renamed the project, run `%4`.
  Otherwise set `id` back to %1.</source>
        <translation>Die Ressourcen im Meta-Zustand gehören zum Projekt „%1“, aber `id` ist jetzt „%2“.
  Wenn dies eine Kopie ist, die eigene Ressourcen bekommen soll, führen Sie `%3` aus.
  Wenn Sie das Projekt umbenannt haben, führen Sie `%4` aus.
  Andernfalls setzen Sie `id` auf %1 zurück.</translation>
    </message>
    <message>
        <source>Make this copy a new project</source>
        <translation>Aus dieser Kopie ein neues Projekt machen</translation>
    </message>
    <message>
        <source>Rename the project</source>
        <translation>Projekt umbenennen</translation>
    </message>
    <message>
        <source>Deploy it again</source>
        <translation>Erneut bereitstellen</translation>
    </message>
    <message>
        <source>Redeploy with the data of all volumes</source>
        <translation>Mit den Daten aller Volumes neu bereitstellen</translation>
    </message>
    <message>
        <source>This project was applied in %1, and its resources cannot change their region. Set `region` back to %1. To move, copy the directory, run `cs-image-system project new ID` in the copy and apply it in the new region. Then copy your data, and run `%2` here.</source>
        <translation>Dieses Projekt wurde in %1 angewendet, und seine Ressourcen können die Region nicht wechseln. Setzen Sie `region` auf %1 zurück. Für einen Umzug kopieren Sie das Verzeichnis, führen in der Kopie `cs-image-system project new ID` aus und wenden sie in der neuen Region an. Kopieren Sie dann Ihre Daten und führen Sie hier `%2` aus.</translation>
    </message>
    <message>
        <source>This project was shut down with `destroy`. To create its resources again, run `%1` if you had used it, and run again with --redeploy. Add --restore-volumes to get the data of its volumes back.</source>
        <translation>Dieses Projekt wurde mit `destroy` stillgelegt. Um seine Ressourcen neu anzulegen, führen Sie `%1` aus, falls Sie es verwendet hatten, und starten Sie erneut mit --redeploy. Mit --restore-volumes erhalten Sie die Daten der Volumes zurück.</translation>
    </message>
    <message>
        <source>The deployed resources belong to project %1, but `id` is now %2. If that is a mistake, set it back.</source>
        <translation>Die bereitgestellten Ressourcen gehören zum Projekt %1, aber `id` ist jetzt %2. Wenn das ein Versehen ist, setzen Sie den Wert zurück.</translation>
    </message>
    <message>
        <source>This project was applied in %1, and its resources cannot change their region. Set `region` back to %1. To move, make a copy of the directory a new project, apply it in the new region, and copy your data.</source>
        <translation>Dieses Projekt wurde in %1 angewendet, und seine Ressourcen können die Region nicht wechseln. Setzen Sie `region` auf %1 zurück. Für einen Umzug machen Sie eine Kopie des Verzeichnisses zu einem neuen Projekt, wenden es in der neuen Region an und kopieren Ihre Daten.</translation>
    </message>
    <message>
        <source>Everything in this project was deleted. If you had prepared the account, prepare it again before you deploy.</source>
        <translation>Alles in diesem Projekt wurde gelöscht. Wenn Sie das Konto vorbereitet hatten, bereiten Sie es vor dem Bereitstellen erneut vor.</translation>
    </message>
</context>
<context>
    <name>csis::lifecycle::RecordMerger</name>
    <message>
        <source>the backend&apos;s meta-state is not valid: %1</source>
        <translation>der Meta-Zustand des Backends ist ungültig: %1</translation>
    </message>
    <message>
        <source>%1 was applied</source>
        <translation>%1 wurde angewendet</translation>
    </message>
    <message>
        <source>%1 was created</source>
        <translation>%1 wurde erstellt</translation>
    </message>
    <message>
        <source>%1 was destroyed</source>
        <translation>%1 wurde gelöscht</translation>
    </message>
    <message>
        <source>%1 was archived</source>
        <translation>%1 wurde archiviert</translation>
    </message>
    <message>
        <source>%1 was removed and retained</source>
        <translation>%1 wurde entfernt und beibehalten</translation>
    </message>
    <message>
        <source>%1 was replaced</source>
        <translation>%1 wurde ersetzt</translation>
    </message>
    <message>
        <source>%1 was protected</source>
        <translation>%1 wurde geschützt</translation>
    </message>
    <message>
        <source>%1 is no longer protected</source>
        <translation>%1 ist nicht mehr geschützt</translation>
    </message>
    <message>
        <source>%1 was changed</source>
        <translation>%1 wurde geändert</translation>
    </message>
    <message>
        <source>%1 was renamed to &apos;%2&apos;</source>
        <translation>%1 wurde in &apos;%2&apos; umbenannt</translation>
    </message>
    <message>
        <source>%1 (%2, by %3)</source>
        <translation>%1 (%2, von %3)</translation>
    </message>
    <message>
        <source>%1 was changed by an apply that is still running, was interrupted, or did not record its result</source>
        <translation>%1 wurde von einem Apply geändert, der noch läuft, unterbrochen wurde oder sein Ergebnis nicht aufgezeichnet hat</translation>
    </message>
    <message>
        <source>the state changed from serial %1 to %2 without a record of what was applied</source>
        <translation>der Zustand hat sich von Seriennummer %1 auf %2 geändert, ohne dass aufgezeichnet wurde, was angewendet wurde</translation>
    </message>
    <message>
        <source>The request to replace instance &apos;%1&apos; is closed: it was made for %2, which has been replaced or removed.</source>
        <translation>Der Auftrag, die Instanz &apos;%1&apos; zu ersetzen, ist erledigt: Er galt für %2, und diese wurde bereits ersetzt oder entfernt.</translation>
    </message>
    <message>
        <source>an earlier instance</source>
        <translation>eine frühere Instanz</translation>
    </message>
    <message>
        <source>a shared resource</source>
        <translation>eine gemeinsame Ressource</translation>
    </message>
</context>
<context>
    <name>csis::lifecycle::RemovalProver</name>
    <message>
        <source>An overlay removes its entry.</source>
        <translation>Ein Overlay entfernt den Eintrag.</translation>
    </message>
    <message>
        <source>Its entry was removed in this directory after a run had used it.</source>
        <translation>Der Eintrag wurde in diesem Verzeichnis entfernt, nachdem ein Lauf ihn verwendet hatte.</translation>
    </message>
    <message>
        <source>An uncommitted edit removed its entry.</source>
        <translation>Eine Änderung ohne Commit hat den Eintrag entfernt.</translation>
    </message>
    <message>
        <source>Commit %1 removed its entry.</source>
        <translation>Commit %1 hat den Eintrag entfernt.</translation>
    </message>
</context>
<context>
    <name>csis::lifecycle::RemovalText</name>
    <message>
        <source>A snapshot of its root volume is kept.</source>
        <translation>Ein Snapshot des Root-Volumes bleibt erhalten.</translation>
    </message>
    <message>
        <source>No copy of its root volume is kept.</source>
        <translation>Vom Root-Volume bleibt keine Kopie erhalten.</translation>
    </message>
    <message>
        <source>The adopted file system itself is kept.</source>
        <translation>Das übernommene Dateisystem selbst bleibt erhalten.</translation>
    </message>
    <message>
        <source>A final snapshot is kept.</source>
        <translation>Ein letzter Snapshot bleibt erhalten.</translation>
    </message>
    <message>
        <source>No copy is made; only earlier backups remain.</source>
        <translation>Es wird keine Kopie erstellt; nur frühere Sicherungen bleiben erhalten.</translation>
    </message>
    <message>
        <source>No copy of its data is made, so this cannot be undone.</source>
        <translation>Von den Daten wird keine Kopie erstellt, daher lässt sich dies nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>With `explicit_removal`, a missing entry deletes nothing.</source>
        <translation>Mit `explicit_removal` löscht ein fehlender Eintrag nichts.</translation>
    </message>
    <message>
        <source>--undeclare names it.</source>
        <translation>--undeclare nennt den Namen.</translation>
    </message>
    <message>
        <source>Nothing shows that it was removed here on purpose. Its entry may be on another branch, in a stash, or in a checkout that has not pushed it.</source>
        <translation>Nichts belegt, dass der Eintrag hier absichtlich entfernt wurde. Er kann in einem anderen Branch, in einem Stash oder in einer Arbeitskopie liegen, die ihn nicht gepusht hat.</translation>
    </message>
    <message>
        <source>The %1 is protected. To delete it, first apply its entry with `protect: false`.</source>
        <translation>%1 ist geschützt. Wenden Sie zum Löschen zuerst den Eintrag mit `protect: false` an.</translation>
    </message>
    <message>
        <source>The %1 (%2) stays in AWS and will no longer be managed.</source>
        <translation>%1 (%2) bleibt in AWS und wird nicht mehr verwaltet.</translation>
    </message>
    <message>
        <source>The %1 (%2) will be deleted.</source>
        <translation>%1 (%2) wird gelöscht.</translation>
    </message>
    <message>
        <source>Its deletion was requested.</source>
        <translation>Die Löschung wurde angefordert.</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos;</source>
        <translation>Instanz „%1“</translation>
    </message>
    <message>
        <source>storage &apos;%1&apos;</source>
        <translation>Speicher „%1“</translation>
    </message>
</context>
<context>
    <name>csis::lifecycle::RevocationText</name>
    <message>
        <source>the login of %1</source>
        <translation>die Anmeldung von %1</translation>
    </message>
    <message>
        <source>sudo for %1</source>
        <translation>sudo für %1</translation>
    </message>
    <message>
        <source>a key of %1</source>
        <translation>Schlüssel von %1</translation>
    </message>
    <message>
        <source>This configuration gives back %1, which %2 revoked on %3.</source>
        <translation>Diese Konfiguration gibt zurück, was %2 am %3 entzogen hat: %1.</translation>
    </message>
    <message>
        <source>Pull the configuration that was applied, or remove that access here too. To grant it again, run again with --restore-access %1.</source>
        <translation>Holen Sie die angewendete Konfiguration oder entfernen Sie diesen Zugang auch hier. Um ihn wieder zu gewähren, starten Sie erneut mit --restore-access %1.</translation>
    </message>
    <message>
        <source>Give %1 access again</source>
        <translation>%1 wieder Zugang geben</translation>
    </message>
    <message>
        <source>somebody</source>
        <translation>jemand</translation>
    </message>
    <message>
        <source>Get your colleagues&apos; changes, or remove that access here too.</source>
        <translation>Holen Sie die Änderungen Ihres Teams, oder entfernen Sie diesen Zugang auch hier.</translation>
    </message>
</context>
<context>
    <name>csis::lifecycle::UnseenReviewer</name>
    <message>
        <source>This configuration would undo changes that this checkout has not seen:
%1
Pull the configuration that was applied. To overwrite those changes instead, run again with %2</source>
        <translation>Diese Konfiguration würde Änderungen rückgängig machen, die dieser Checkout nicht kennt:
%1
Holen Sie die angewendete Konfiguration mit git pull. Um die Änderungen stattdessen zu überschreiben, starten Sie erneut mit %2</translation>
    </message>
    <message>
        <source>Overwrite those changes</source>
        <translation>Diese Änderungen überschreiben</translation>
    </message>
    <message>
        <source>This would undo changes that you have not seen:
%1
Get your colleagues&apos; changes first.</source>
        <translation>Das würde Änderungen rückgängig machen, die Sie nicht gesehen haben:
%1
Holen Sie zuerst die Änderungen Ihres Teams.</translation>
    </message>
</context>
<context>
    <name>csis::live</name>
    <message>
        <source>%1 is not empty; choose an empty or a new folder</source>
        <translation>%1 ist nicht leer; wählen Sie einen leeren oder neuen Ordner</translation>
    </message>
    <message>
        <source>just asked</source>
        <translation>gerade gefragt</translation>
    </message>
    <message>
        <source>%1 min old</source>
        <translation>%1 min alt</translation>
    </message>
    <message>
        <source>%1 h old</source>
        <translation>%1 h alt</translation>
    </message>
    <message>
        <source>%1 d old</source>
        <translation>%1 Tage alt</translation>
    </message>
    <message>
        <source>%1: binary &apos;%2&apos; not found (declared in cfg/executables.yml; an absolute path, or a name on PATH)</source>
        <translation>%1: Programm „%2“ nicht gefunden (deklariert in cfg/executables.yml; ein absoluter Pfad oder ein Name im PATH)</translation>
    </message>
    <message>
        <source>profile &apos;%1&apos; is not in the AWS configuration</source>
        <translation>Profil „%1“ steht nicht in der AWS-Konfiguration</translation>
    </message>
    <message>
        <source>signs in with a token file</source>
        <translation>meldet sich mit einer Token-Datei an</translation>
    </message>
    <message>
        <source>profile &apos;%1&apos; has neither keys nor a way to get some</source>
        <translation>Profil „%1“ hat weder Schlüssel noch einen Weg, welche zu bekommen</translation>
    </message>
    <message>
        <source>the session of profile &apos;%1&apos; renews itself (no expiry readable)</source>
        <translation>die Sitzung des Profils „%1“ erneuert sich selbst (kein Ende lesbar)</translation>
    </message>
    <message>
        <source>the session of profile &apos;%1&apos; names no end (no expiry readable)</source>
        <translation>die Sitzung des Profils „%1“ nennt kein Ende (kein Ende lesbar)</translation>
    </message>
    <message>
        <source>the cached account data cannot be read</source>
        <translation>die zwischengespeicherten Kontodaten sind nicht lesbar</translation>
    </message>
    <message>
        <source>the response is not valid XML</source>
        <translation>die Antwort ist kein gültiges XML</translation>
    </message>
    <message>
        <source>unexpected response: &lt;%1&gt; instead of &lt;%2&gt;</source>
        <translation>unerwartete Antwort: &lt;%1&gt; statt &lt;%2&gt;</translation>
    </message>
    <message>
        <source>the response has no &lt;%1&gt;</source>
        <translation>die Antwort enthält kein &lt;%1&gt;</translation>
    </message>
    <message>
        <source>the response has an entry without &lt;%1&gt;</source>
        <translation>die Antwort enthält einen Eintrag ohne &lt;%1&gt;</translation>
    </message>
    <message>
        <source>the response has no account ID</source>
        <translation>die Antwort enthält keine Konto-ID</translation>
    </message>
    <message>
        <source>the response has no credentials</source>
        <translation>die Antwort enthält keine Zugangsdaten</translation>
    </message>
    <message>
        <source>profile &apos;%1&apos; %2, which requires the AWS CLI 2.9 or later on PATH (aws configure export-credentials)</source>
        <translation>Profil „%1“ %2; das erfordert die AWS CLI ab 2.9 im PATH (aws configure export-credentials)</translation>
    </message>
    <message>
        <source>uses MFA</source>
        <translation>verwendet MFA</translation>
    </message>
    <message>
        <source>uses a container or instance role</source>
        <translation>verwendet eine Container- oder Instanzrolle</translation>
    </message>
    <message>
        <source>uses `aws login`</source>
        <translation>verwendet `aws login`</translation>
    </message>
    <message>
        <source>profile &apos;%1&apos;: its source_profile forms a cycle (%2)</source>
        <translation>Profil „%1“: source_profile bildet einen Zyklus (%2)</translation>
    </message>
    <message>
        <source>the response is not valid JSON</source>
        <translation>die Antwort ist kein gültiges JSON</translation>
    </message>
    <message>
        <source>not signed in (aws sso login --profile %1)</source>
        <translation>nicht angemeldet (aws sso login --profile %1)</translation>
    </message>
    <message>
        <source>the response has no command ID</source>
        <translation>die Antwort enthält keine Befehls-ID</translation>
    </message>
    <message>
        <source>the response has no command status</source>
        <translation>die Antwort enthält keinen Befehlsstatus</translation>
    </message>
    <message>
        <source>The example project %1 was not found</source>
        <translation>Das Beispielprojekt %1 wurde nicht gefunden</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not the name of an AWS region</source>
        <translation>&apos;%1&apos; ist nicht der Name einer AWS-Region</translation>
    </message>
    <message>
        <source>%1 has no FIPS endpoint in %2; switch off use_fips_endpoint</source>
        <translation>%1 hat in %2 keinen FIPS-Endpunkt; schalten Sie use_fips_endpoint aus</translation>
    </message>
    <message>
        <source>%1 has no endpoint in %2</source>
        <translation>%1 hat in %2 keinen Endpunkt</translation>
    </message>
    <message>
        <source>%1 has %2 switched off, which EFS mounts and SSM endpoints need. Run `aws ec2 modify-vpc-attribute --vpc-id %1 %3`.</source>
        <translation>In %1 ist die Einstellung %2 ausgeschaltet, die EFS-Mounts und SSM-Endpunkte benötigen. Führen Sie `aws ec2 modify-vpc-attribute --vpc-id %1 %3` aus.</translation>
    </message>
    <message>
        <source>DNS hostnames</source>
        <translation>DNS-Hostnamen</translation>
    </message>
    <message>
        <source>DNS resolution</source>
        <translation>DNS-Auflösung</translation>
    </message>
    <message>
        <source>The %2 endpoint %1 has no private DNS, so instances cannot reach it unless your own DNS points to it. Run `aws ec2 modify-vpc-endpoint --vpc-endpoint-id %1 --private-dns-enabled`.</source>
        <translation>Der %2-Endpunkt %1 hat kein privates DNS. Instanzen erreichen ihn daher nur, wenn Ihr eigenes DNS auf ihn zeigt. Führen Sie `aws ec2 modify-vpc-endpoint --vpc-endpoint-id %1 --private-dns-enabled` aus.</translation>
    </message>
    <message>
        <source>Every user of an instance with role %1 can read all secrets in Parameter Store, through %2. Run `%3` in the checkout that created the role, or replace that policy with AmazonSSMManagedEC2InstanceDefaultPolicy.</source>
        <translation>Jeder Benutzer einer Instanz mit der Rolle %1 kann über %2 alle Geheimnisse im Parameter Store lesen. Führen Sie `%3` in dem Checkout aus, der die Rolle erstellt hat, oder ersetzen Sie diese Richtlinie durch AmazonSSMManagedEC2InstanceDefaultPolicy.</translation>
    </message>
</context>
<context>
    <name>csis::live::RefusalText</name>
    <message>
        <source>Stop another instance, apply a smaller `machine_type`, or request a higher vCPU quota in Service Quotas. Then try again.</source>
        <translation>Stoppen Sie eine andere Instanz, wenden Sie einen kleineren `machine_type` an oder beantragen Sie in Service Quotas ein höheres vCPU-Kontingent. Versuchen Sie es dann erneut.</translation>
    </message>
    <message>
        <source>AWS limits how often a volume can change. Try again in a few hours.</source>
        <translation>AWS begrenzt, wie oft ein Volume geändert werden kann. Versuchen Sie es in einigen Stunden erneut.</translation>
    </message>
    <message>
        <source>Choose a smaller `size`, or request a higher EBS quota in Service Quotas. Then try again.</source>
        <translation>Wählen Sie eine kleinere `size` oder beantragen Sie in Service Quotas ein höheres EBS-Kontingent. Versuchen Sie es dann erneut.</translation>
    </message>
    <message>
        <source>AWS drops a new volume if you may not use its KMS key. Ask the key&apos;s owner for kms:CreateGrant, kms:Decrypt, kms:DescribeKey, kms:GenerateDataKeyWithoutPlaintext and kms:ReEncrypt*. Then try again.</source>
        <translation>AWS verwirft ein neues Volume, wenn Sie seinen KMS-Schlüssel nicht verwenden dürfen. Bitten Sie den Eigentümer des Schlüssels um kms:CreateGrant, kms:Decrypt, kms:DescribeKey, kms:GenerateDataKeyWithoutPlaintext und kms:ReEncrypt*. Versuchen Sie es dann erneut.</translation>
    </message>
    <message>
        <source>AWS has no instance of that type free in this zone now. Try again in a few minutes (`%1` keeps trying), apply another `machine_type`, or run `%2`. A small type is enough to reach the files. Its storages are kept.</source>
        <translation>AWS hat in dieser Zone gerade keine Instanz dieses Typs frei. Versuchen Sie es in einigen Minuten erneut (`%1` versucht es weiter), wenden Sie einen anderen `machine_type` an oder führen Sie `%2` aus. Ein kleiner Typ genügt, um an die Dateien zu kommen. Die Speicher bleiben erhalten.</translation>
    </message>
    <message>
        <source>AWS has no instance of that type free in this zone now. Try again in a few minutes, choose another `machine_type`, or move it to another zone. Its storages are kept.</source>
        <translation>AWS hat in dieser Zone gerade keine Instanz dieses Typs frei. Versuchen Sie es in einigen Minuten erneut, wählen Sie einen anderen `machine_type`, oder verschieben Sie die Instanz in eine andere Zone. Ihre Speicher bleiben erhalten.</translation>
    </message>
    <message>
        <source>AWS has no instance of that type free in this zone now. Try again in a few minutes, apply another `machine_type`, or run `%1`. Its storages are kept.</source>
        <translation>AWS hat in dieser Zone gerade keine Instanz dieses Typs frei. Versuchen Sie es in einigen Minuten erneut, wenden Sie einen anderen `machine_type` an, oder führen Sie `%1` aus. Die Speicher bleiben erhalten.</translation>
    </message>
</context>
<context>
    <name>csis::live::TreeDisk</name>
    <message>
        <source>There is no project in %1. Choose the folder that has csis.yaml or cfg.</source>
        <translation>In %1 gibt es kein Projekt. Wählen Sie den Ordner, der csis.yaml oder cfg enthält.</translation>
    </message>
</context>
<context>
    <name>csis::log::LogPanel</name>
    <message>
        <source>Fo&amp;llow</source>
        <translation>F&amp;olgen</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Find in the log</source>
        <translation>Im Protokoll suchen</translation>
    </message>
    <message>
        <source>Filter lines</source>
        <translation>Zeilen filtern</translation>
    </message>
    <message>
        <source>Show only lines with this text</source>
        <translation>Nur Zeilen mit diesem Text zeigen</translation>
    </message>
    <message>
        <source>Save this log…</source>
        <translation>Dieses Protokoll speichern …</translation>
    </message>
    <message>
        <source>Save this log</source>
        <translation>Dieses Protokoll speichern</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s)</source>
        <translation>
            <numerusform>%n Zeile</numerusform>
            <numerusform>%n Zeilen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) found</source>
        <translation>
            <numerusform>%n Zeile gefunden</numerusform>
            <numerusform>%n Zeilen gefunden</numerusform>
        </translation>
    </message>
    <message>
        <source>Follow the output</source>
        <translation>Der Ausgabe folgen</translation>
    </message>
</context>
<context>
    <name>csis::log::LogView</name>
    <message>
        <source>Log</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>Alles auswählen</translation>
    </message>
</context>
<context>
    <name>csis::logging</name>
    <message>
        <source>warning: cannot write the log to %1: %2. Set CSIS_LOG to a writable file.</source>
        <translation>Warnung: Das Protokoll lässt sich nicht nach %1 schreiben: %2. Setzen Sie CSIS_LOG auf eine beschreibbare Datei.</translation>
    </message>
</context>
<context>
    <name>csis::look::MessageBar</name>
    <message>
        <source>Dismiss this message</source>
        <translation>Diese Meldung schließen</translation>
    </message>
</context>
<context>
    <name>csis::look::TypedConfirmation</name>
    <message>
        <source>%1 To confirm, type: %2</source>
        <translation>%1 Geben Sie zur Bestätigung ein: %2</translation>
    </message>
</context>
<context>
    <name>csis::map::MapPainter</name>
    <message>
        <source>Deployed</source>
        <translation>Bereitgestellt</translation>
    </message>
    <message>
        <source>Not active</source>
        <translation>Nicht aktiv</translation>
    </message>
    <message>
        <source>Will be created</source>
        <translation>Wird erstellt</translation>
    </message>
    <message>
        <source>Will be updated</source>
        <translation>Wird geändert</translation>
    </message>
    <message>
        <source>Has warnings</source>
        <translation>Hat Warnungen</translation>
    </message>
    <message>
        <source>Drifted</source>
        <translation>Weicht ab</translation>
    </message>
    <message>
        <source>Needs replacement</source>
        <translation>Muss ersetzt werden</translation>
    </message>
    <message>
        <source>Will be removed</source>
        <translation>Wird entfernt</translation>
    </message>
    <message>
        <source>Has errors</source>
        <translation>Hat Fehler</translation>
    </message>
    <message>
        <source>Instances and storage</source>
        <translation>Instanzen und Speicher</translation>
    </message>
    <message>
        <source>Not in effect</source>
        <translation>Nicht wirksam</translation>
    </message>
</context>
<context>
    <name>csis::map::MapView</name>
    <message>
        <source>Map of instances and storage</source>
        <translation>Karte der Instanzen und Speicher</translation>
    </message>
</context>
<context>
    <name>csis::meta::InstanceReport</name>
    <message>
        <source>unconfirmed</source>
        <translation>unbestätigt</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
    <message>
        <source>userdata failed</source>
        <translation>userdata fehlgeschlagen</translation>
    </message>
    <message>
        <source>confirmed</source>
        <translation>bestätigt</translation>
    </message>
    <message>
        <source>Unconfirmed: the instance has not reported yet. Verify it to get a report.</source>
        <translation>Unbestätigt: Die Instanz hat noch nicht berichtet. Prüfen Sie sie, um einen Bericht zu erhalten.</translation>
    </message>
    <message>
        <source>Report of %1: %2</source>
        <translation>Bericht vom %1: %2</translation>
    </message>
    <message>
        <source>Problem: %1</source>
        <translation>Problem: %1</translation>
    </message>
    <message>
        <source>Note: %1</source>
        <translation>Hinweis: %1</translation>
    </message>
    <message>
        <source>userdata: waits for the accounts, packages and mounts</source>
        <translation>userdata: wartet auf Konten, Pakete und Einhängepunkte</translation>
    </message>
    <message>
        <source>userdata: still running</source>
        <translation>userdata: läuft noch</translation>
    </message>
    <message>
        <source>userdata: interrupted, and not run again</source>
        <translation>userdata: unterbrochen, wird nicht wiederholt</translation>
    </message>
    <message>
        <source>userdata: exit code %1</source>
        <translation>userdata: Exit-Code %1</translation>
    </message>
    <message>
        <source>Disk %1: %2 of %3 used</source>
        <translation>Datenträger %1: %2 von %3 belegt</translation>
    </message>
</context>
<context>
    <name>csis::meta::UpkeepReport</name>
    <message>
        <source>held until %1</source>
        <translation>ausgesetzt bis %1</translation>
    </message>
    <message>
        <source>kept running, because a check fails: %1</source>
        <translation>läuft weiter, weil eine Prüfung fehlschlägt: %1</translation>
    </message>
    <message>
        <source>someone is typing</source>
        <translation>jemand tippt</translation>
    </message>
    <message>
        <source>the CPU is busy</source>
        <translation>die CPU ist beschäftigt</translation>
    </message>
    <message>
        <source>a GPU is busy</source>
        <translation>eine GPU ist beschäftigt</translation>
    </message>
    <message>
        <source>a disk is busy</source>
        <translation>ein Datenträger ist beschäftigt</translation>
    </message>
    <message>
        <source>the network is busy</source>
        <translation>das Netzwerk ist beschäftigt</translation>
    </message>
    <message>
        <source>it is being updated</source>
        <translation>sie wird aktualisiert</translation>
    </message>
    <message>
        <source>idle for %1 min</source>
        <translation>seit %1 min im Leerlauf</translation>
    </message>
    <message>
        <source>on</source>
        <translation>ein</translation>
    </message>
    <message>
        <source>Idle stop: %1</source>
        <translation>Leerlaufstopp: %1</translation>
    </message>
    <message>
        <source>Security updates: none has finished yet</source>
        <translation>Sicherheitsupdates: noch keines abgeschlossen</translation>
    </message>
    <message>
        <source>Security updates: last run at %1</source>
        <translation>Sicherheitsupdates: zuletzt am %1</translation>
    </message>
    <message>
        <source>Security updates: the last attempt failed: %1</source>
        <translation>Sicherheitsupdates: Der letzte Versuch schlug fehl: %1</translation>
    </message>
    <message>
        <source>Security updates: some take effect only after a reboot</source>
        <translation>Sicherheitsupdates: Einige wirken erst nach einem Neustart</translation>
    </message>
    <message>
        <source>a notebook is in use</source>
        <translation>ein Notebook wird verwendet</translation>
    </message>
    <message>
        <source>a user&apos;s program writes files</source>
        <translation>das Programm eines Benutzers schreibt Dateien</translation>
    </message>
</context>
<context>
    <name>csis::model</name>
    <message>
        <source>AWS credentials</source>
        <translation>AWS-Zugangsdaten</translation>
    </message>
    <message>
        <source>Profile of the AWS configuration.</source>
        <translation>Profil der AWS-Konfiguration.</translation>
    </message>
    <message>
        <source>Static access key.</source>
        <translation>Fester Zugangsschlüssel.</translation>
    </message>
    <message>
        <source>Static secret key.</source>
        <translation>Fester geheimer Schlüssel.</translation>
    </message>
    <message>
        <source>Token of a temporary session.</source>
        <translation>Token einer befristeten Sitzung.</translation>
    </message>
    <message>
        <source>subnet</source>
        <translation>Subnetz</translation>
    </message>
    <message>
        <source>A subnet of the network.</source>
        <translation>Ein Subnetz des Netzes.</translation>
    </message>
    <message>
        <source>Keeps mount targets of file systems out of this subnet.</source>
        <translation>Hält Einhängeziele von Dateisystemen aus diesem Subnetz heraus.</translation>
    </message>
    <message>
        <source>Zone of the subnet; checked against zones named elsewhere.</source>
        <translation>Zone des Subnetzes; verglichen mit anderswo genannten Zonen.</translation>
    </message>
    <message>
        <source>availability zone</source>
        <translation>Verfügbarkeitszone</translation>
    </message>
    <message>
        <source>A zone of the network.</source>
        <translation>Eine Zone des Netzes.</translation>
    </message>
    <message>
        <source>Zone, such as us-east-2a.</source>
        <translation>Zone, etwa us-east-2a.</translation>
    </message>
    <message>
        <source>New volumes go to this zone.</source>
        <translation>Neue Datenträger kommen in diese Zone.</translation>
    </message>
    <message>
        <source>network</source>
        <translation>Netz</translation>
    </message>
    <message>
        <source>The network that instances and mount targets join.</source>
        <translation>Das Netz, dem Instanzen und Einhängeziele angehören.</translation>
    </message>
    <message>
        <source>At least one subnet, one of them the default.</source>
        <translation>Mindestens ein Subnetz, eines davon die Vorgabe.</translation>
    </message>
    <message>
        <source>Zones; one may be the default.</source>
        <translation>Zonen; eine darf die Vorgabe sein.</translation>
    </message>
    <message>
        <source>Security groups whose members may connect on port 22.</source>
        <translation>Sicherheitsgruppen, deren Mitglieder Port 22 erreichen dürfen.</translation>
    </message>
    <message>
        <source>runtime</source>
        <translation>Laufzeit</translation>
    </message>
    <message>
        <source>runtime &apos;%1&apos;: default_machine_type must not be empty</source>
        <translation>Laufzeit „%1“: default_machine_type darf nicht leer sein</translation>
    </message>
    <message>
        <source>AWS region.</source>
        <translation>AWS-Region.</translation>
    </message>
    <message>
        <source>How the provider signs in.</source>
        <translation>Wie sich der Provider anmeldet.</translation>
    </message>
    <message>
        <source>Network, subnets and security groups.</source>
        <translation>Netz, Subnetze und Sicherheitsgruppen.</translation>
    </message>
    <message>
        <source>Retention disposes of every image baked here. Storages are untouched.</source>
        <translation>Die Aufbewahrung entsorgt jedes hier gebaute Image. Speicher bleiben unberührt.</translation>
    </message>
    <message>
        <source>How many images of a series are kept.</source>
        <translation>Wie viele Images einer Reihe bleiben.</translation>
    </message>
    <message>
        <source>What happens to an ephemeral instance that fails its check.</source>
        <translation>Was mit einer kurzlebigen Instanz geschieht, deren Prüfung fehlschlägt.</translation>
    </message>
    <message>
        <source>Accounts whose images a bake may start from.</source>
        <translation>Konten, von deren Images ein Bau ausgehen darf.</translation>
    </message>
    <message>
        <source>Enhanced networking of baked images.</source>
        <translation>Erweitertes Netz gebauter Images.</translation>
    </message>
    <message>
        <source>endpoints</source>
        <translation>Endpunkte</translation>
    </message>
    <message>
        <source>Address of S3.</source>
        <translation>Adresse von S3.</translation>
    </message>
    <message>
        <source>Address of IAM.</source>
        <translation>Adresse von IAM.</translation>
    </message>
    <message>
        <source>Address of STS.</source>
        <translation>Adresse von STS.</translation>
    </message>
    <message>
        <source>Address of single sign-on.</source>
        <translation>Adresse der Einmalanmeldung.</translation>
    </message>
    <message>
        <source>Address of DynamoDB.</source>
        <translation>Adresse von DynamoDB.</translation>
    </message>
    <message>
        <source>role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>The role.</source>
        <translation>Die Rolle.</translation>
    </message>
    <message>
        <source>Further policies.</source>
        <translation>Weitere Richtlinien.</translation>
    </message>
    <message>
        <source>Name of the session.</source>
        <translation>Name der Sitzung.</translation>
    </message>
    <message>
        <source>Tags of the session.</source>
        <translation>Tags der Sitzung.</translation>
    </message>
    <message>
        <source>Tags that later sessions inherit.</source>
        <translation>Tags, die spätere Sitzungen erben.</translation>
    </message>
    <message>
        <source>The token.</source>
        <translation>Das Token.</translation>
    </message>
    <message>
        <source>File that holds the token.</source>
        <translation>Datei, die das Token enthält.</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: key must not be empty</source>
        <translation>Zustandsort „%1“: key darf nicht leer sein</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: path must not be empty</source>
        <translation>Zustandsort „%1“: path darf nicht leer sein</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: `path: %2` is the root of the disk; name a folder below it</source>
        <translation>Zustandsort „%1“: `path: %2` ist die Wurzel der Platte; nennen Sie einen Ordner darunter</translation>
    </message>
    <message>
        <source>state backend</source>
        <translation>Zustandsspeicher</translation>
    </message>
    <message>
        <source>The bucket.</source>
        <translation>Der Bucket.</translation>
    </message>
    <message>
        <source>Region of the bucket.</source>
        <translation>Region des Buckets.</translation>
    </message>
    <message>
        <source>Encrypts the state at rest.</source>
        <translation>Verschlüsselt den ruhenden Zustand.</translation>
    </message>
    <message>
        <source>Accounts that may be used, no others.</source>
        <translation>Konten, die benutzt werden dürfen, keine anderen.</translation>
    </message>
    <message>
        <source>Accounts that must not be used.</source>
        <translation>Konten, die nicht benutzt werden dürfen.</translation>
    </message>
    <message>
        <source>Proxy for http.</source>
        <translation>Proxy für http.</translation>
    </message>
    <message>
        <source>Proxy for https.</source>
        <translation>Proxy für https.</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: max_retries must not be negative, got %2</source>
        <translation>Zustandsort „%1“: max_retries darf nicht negativ sein, ist aber %2</translation>
    </message>
    <message>
        <source>AWS configuration file to read.</source>
        <translation>Zu lesende AWS-Konfigurationsdatei.</translation>
    </message>
    <message>
        <source>AWS credentials file to read.</source>
        <translation>Zu lesende AWS-Zugangsdatei.</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: `access_key` is not accepted; name a `profile` instead</source>
        <translation>Zustandsort „%1“: `access_key` wird nicht angenommen; nennen Sie stattdessen ein `profile`</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: `secret_key` is not accepted; name a `profile` instead</source>
        <translation>Zustandsort „%1“: `secret_key` wird nicht angenommen; nennen Sie stattdessen ein `profile`</translation>
    </message>
    <message>
        <source>builder</source>
        <translation>Builder</translation>
    </message>
    <message>
        <source>provider</source>
        <translation>Provider</translation>
    </message>
    <message>
        <source>Local name of the provider.</source>
        <translation>Örtlicher Name des Providers.</translation>
    </message>
    <message>
        <source>Version constraint, such as `&gt;= 5.0`.</source>
        <translation>Bedingung an die Fassung, etwa `&gt;= 5.0`.</translation>
    </message>
    <message>
        <source>Registry address, such as `hashicorp/aws`.</source>
        <translation>Adresse im Register, etwa `hashicorp/aws`.</translation>
    </message>
    <message>
        <source>The name that others refer to. Read in lower case, with spaces and colons as underscores.</source>
        <translation>Der Name, auf den andere verweisen. Klein gelesen, Leerzeichen und Doppelpunkte als Unterstriche.</translation>
    </message>
    <message>
        <source>Values of your own, for templates.</source>
        <translation>Eigene Werte, für Vorlagen.</translation>
    </message>
    <message>
        <source>The entry of `executables` that is run for this builder.</source>
        <translation>Der Eintrag von `executables`, der für diesen Builder ausgeführt wird.</translation>
    </message>
    <message>
        <source>Ignore patterns; the AWS builders do not read them.</source>
        <translation>Muster zum Übergehen; die AWS-Builder lesen sie nicht.</translation>
    </message>
    <message>
        <source>The runtime on which this builder works.</source>
        <translation>Die Laufzeit, auf der dieser Builder arbeitet.</translation>
    </message>
    <message>
        <source>runtime of a base image</source>
        <translation>Laufzeit eines Basis-Images</translation>
    </message>
    <message>
        <source>runtime of an image</source>
        <translation>Laufzeit eines Images</translation>
    </message>
    <message>
        <source>Name of this runtime&apos;s image.</source>
        <translation>Name des Images dieser Laufzeit.</translation>
    </message>
    <message>
        <source>Accounts that may own the image to start from.</source>
        <translation>Konten, denen das Image gehören darf, von dem aus begonnen wird.</translation>
    </message>
    <message>
        <source>file test</source>
        <translation>Dateiprobe</translation>
    </message>
    <message>
        <source>The file.</source>
        <translation>Die Datei.</translation>
    </message>
    <message>
        <source>Text that must be in it.</source>
        <translation>Text, der darin stehen muss.</translation>
    </message>
    <message>
        <source>Its mode, quoted.</source>
        <translation>Ihr Modus, in Anführungszeichen.</translation>
    </message>
    <message>
        <source>command test</source>
        <translation>Befehlsprobe</translation>
    </message>
    <message>
        <source>The command.</source>
        <translation>Der Befehl.</translation>
    </message>
    <message>
        <source>The exit status it must have.</source>
        <translation>Der Exit-Status, den er haben muss.</translation>
    </message>
    <message>
        <source>Text that its output must have.</source>
        <translation>Text, den seine Ausgabe haben muss.</translation>
    </message>
    <message>
        <source>Files that must exist.</source>
        <translation>Dateien, die es geben muss.</translation>
    </message>
    <message>
        <source>Packages that must be installed.</source>
        <translation>Pakete, die installiert sein müssen.</translation>
    </message>
    <message>
        <source>Commands that must succeed.</source>
        <translation>Befehle, die gelingen müssen.</translation>
    </message>
    <message>
        <source>Services that must be enabled.</source>
        <translation>Dienste, die eingeschaltet sein müssen.</translation>
    </message>
    <message>
        <source>Accounts that must exist.</source>
        <translation>Konten, die es geben muss.</translation>
    </message>
    <message>
        <source>test after launch</source>
        <translation>Probe nach dem Start</translation>
    </message>
    <message>
        <source>image tests</source>
        <translation>Proben des Images</translation>
    </message>
    <message>
        <source>update policy</source>
        <translation>Regel für Aktualisierungen</translation>
    </message>
    <message>
        <source>What a bake updates.</source>
        <translation>Was ein Bau aktualisiert.</translation>
    </message>
    <message>
        <source>Nothing, security fixes, the named packages, or everything.</source>
        <translation>Nichts, Sicherheitskorrekturen, die genannten Pakete oder alles.</translation>
    </message>
    <message>
        <source>Packages to update.</source>
        <translation>Zu aktualisierende Pakete.</translation>
    </message>
    <message>
        <source>Packages to leave alone.</source>
        <translation>Pakete, die so bleiben.</translation>
    </message>
    <message>
        <source>Versions to hold.</source>
        <translation>Festzuhaltende Fassungen.</translation>
    </message>
    <message>
        <source>Age in days after which a base is baked again.</source>
        <translation>Alter in Tagen, nach dem ein Basis-Image neu gebaut wird.</translation>
    </message>
    <message>
        <source>OS builder</source>
        <translation>OS-Builder</translation>
    </message>
    <message>
        <source>Family, such as rhel.</source>
        <translation>Familie, etwa rhel.</translation>
    </message>
    <message>
        <source>Version of the family.</source>
        <translation>Fassung der Familie.</translation>
    </message>
    <message>
        <source>Public keys of the local administrator, besides those of `config`.</source>
        <translation>Öffentliche Schlüssel des lokalen Verwalters, neben denen von `config`.</translation>
    </message>
    <message>
        <source>image builder</source>
        <translation>Image-Builder</translation>
    </message>
    <message>
        <source>modification builder</source>
        <translation>Veränderungs-Builder</translation>
    </message>
    <message>
        <source>image</source>
        <translation>Image</translation>
    </message>
    <message>
        <source>An image that instances are launched from.</source>
        <translation>Ein Image, aus dem Instanzen gestartet werden.</translation>
    </message>
    <message>
        <source>The primary image builder.</source>
        <translation>Der erste Image-Builder.</translation>
    </message>
    <message>
        <source>The OS builder or image it starts from.</source>
        <translation>Der System-Builder oder das Image, von dem aus begonnen wird.</translation>
    </message>
    <message>
        <source>The group that owns its instances.</source>
        <translation>Die Gruppe, der seine Instanzen gehören.</translation>
    </message>
    <message>
        <source>How many builds are kept: {keep: number}.</source>
        <translation>Wie viele Bauten bleiben: {keep: Zahl}.</translation>
    </message>
    <message>
        <source>The release model it joins: {model: name}.</source>
        <translation>Das Freigabemodell, zu dem es gehört: {model: Name}.</translation>
    </message>
    <message>
        <source>instance builder</source>
        <translation>Instanz-Builder</translation>
    </message>
    <message>
        <source>attachment</source>
        <translation>Anhang</translation>
    </message>
    <message>
        <source>A storage on an instance, and where it is mounted.</source>
        <translation>Ein Speicher an einer Instanz, und wo er eingehängt ist.</translation>
    </message>
    <message>
        <source>The storage.</source>
        <translation>Der Speicher.</translation>
    </message>
    <message>
        <source>Follows the storage&apos;s builder.</source>
        <translation>Folgt dem Builder des Speichers.</translation>
    </message>
    <message>
        <source>Accepted; the roots do not read it.</source>
        <translation>Angenommen; die Wurzeln lesen es nicht.</translation>
    </message>
    <message>
        <source>Accepted; an attachment has no tags.</source>
        <translation>Angenommen; ein Anhang hat keine Tags.</translation>
    </message>
    <message>
        <source>Values for templates.</source>
        <translation>Werte für Vorlagen.</translation>
    </message>
    <message>
        <source>Ignored: an attachment is named by its storage.</source>
        <translation>Übergangen: ein Anhang heißt wie sein Speicher.</translation>
    </message>
    <message>
        <source>%1: aliases of an attachment are ignored</source>
        <translation>%1: Aliase eines Anhangs werden übergangen</translation>
    </message>
    <message>
        <source>instance</source>
        <translation>Instanz</translation>
    </message>
    <message>
        <source>The image to launch. Its group owns the instance.</source>
        <translation>Das zu startende Image. Seiner Gruppe gehört die Instanz.</translation>
    </message>
    <message>
        <source>What is attached, and where.</source>
        <translation>Was angehängt ist, und wo.</translation>
    </message>
    <message>
        <source>Launched, checked and destroyed within one run.</source>
        <translation>In einem Lauf gestartet, geprüft und zerstört.</translation>
    </message>
    <message>
        <source>pinned keeps the launched build; follow plans a replacement when a newer one exists.</source>
        <translation>pinned behält den gestarteten Bau; follow plant eine Ersetzung, wenn es einen neueren gibt.</translation>
    </message>
    <message>
        <source>Shell lines at the end of the launch script.</source>
        <translation>Shell-Zeilen am Ende des Startskripts.</translation>
    </message>
    <message>
        <source>user &apos;%1&apos;: first and last name must not be blank</source>
        <translation>Benutzer „%1“: Vor- und Nachname dürfen nicht leer sein</translation>
    </message>
    <message>
        <source>group builder</source>
        <translation>Gruppen-Builder</translation>
    </message>
    <message>
        <source>Admins of a group may use sudo.</source>
        <translation>Verwalter einer Gruppe dürfen sudo benutzen.</translation>
    </message>
    <message>
        <source>user builder</source>
        <translation>Benutzer-Builder</translation>
    </message>
    <message>
        <source>The e-mail is the user&apos;s name at the identity system.</source>
        <translation>Die E-Mail ist der Name des Benutzers im Identitätssystem.</translation>
    </message>
    <message>
        <source>group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>People who own images and may use storages.</source>
        <translation>Menschen, denen Images gehören und die Speicher nutzen dürfen.</translation>
    </message>
    <message>
        <source>The group builder.</source>
        <translation>Der Gruppen-Builder.</translation>
    </message>
    <message>
        <source>What a reference to the default group means.</source>
        <translation>Was ein Verweis auf die vorgegebene Gruppe meint.</translation>
    </message>
    <message>
        <source>Users that belong to it.</source>
        <translation>Benutzer, die dazugehören.</translation>
    </message>
    <message>
        <source>Admins of the root group are admins here too.</source>
        <translation>Verwalter der Wurzelgruppe sind auch hier Verwalter.</translation>
    </message>
    <message>
        <source>Attributes at an identity system; a posix group has none.</source>
        <translation>Attribute in einem Identitätssystem; eine POSIX-Gruppe hat keine.</translation>
    </message>
    <message>
        <source>user</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>A person or service.</source>
        <translation>Ein Mensch oder Dienst.</translation>
    </message>
    <message>
        <source>The user builder.</source>
        <translation>Der Benutzer-Builder.</translation>
    </message>
    <message>
        <source>First name.</source>
        <translation>Vorname.</translation>
    </message>
    <message>
        <source>Last name.</source>
        <translation>Nachname.</translation>
    </message>
    <message>
        <source>E-mail; by default made from the user builder&apos;s template.</source>
        <translation>E-Mail; sonst nach der Vorlage des Benutzer-Builders gemacht.</translation>
    </message>
    <message>
        <source>true, false, or the names of builders and runtimes.</source>
        <translation>true, false, oder die Namen von Buildern und Laufzeiten.</translation>
    </message>
    <message>
        <source>preflight</source>
        <translation>Vorab-Prüfung</translation>
    </message>
    <message>
        <source>How long a run may take; a session that ends sooner is reported.</source>
        <translation>Wie lange ein Lauf dauern darf; eine Sitzung, die früher endet, wird gemeldet.</translation>
    </message>
    <message>
        <source>encryption</source>
        <translation>Verschlüsselung</translation>
    </message>
    <message>
        <source>age public keys, `age1…`.</source>
        <translation>Öffentliche age-Schlüssel, `age1…`.</translation>
    </message>
    <message>
        <source>public-safe check</source>
        <translation>Prüfung vor der Veröffentlichung</translation>
    </message>
    <message>
        <source>settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Which releases may apply:</source>
        <translation>Welche Freigaben angewendet werden dürfen:</translation>
    </message>
    <message>
        <source>Public keys of the local administrator of every base image.</source>
        <translation>Öffentliche Schlüssel des lokalen Verwalters jedes Basis-Images.</translation>
    </message>
    <message>
        <source>A release needs tests of its modifications.</source>
        <translation>Eine Freigabe braucht Proben ihrer Veränderungen.</translation>
    </message>
    <message>
        <source>A release needs tests of its image.</source>
        <translation>Eine Freigabe braucht Proben ihres Images.</translation>
    </message>
    <message>
        <source>Every AWS resource carries a tag with the configuration&apos;s id.</source>
        <translation>Jede AWS-Ressource trägt einen Tag mit der id der Konfiguration.</translation>
    </message>
    <message>
        <source>Used with Okta only.</source>
        <translation>Nur mit Okta gebraucht.</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>Further lines of the generated .gitignore files.</source>
        <translation>Weitere Zeilen der erzeugten .gitignore-Dateien.</translation>
    </message>
    <message>
        <source>Accepted and ignored.</source>
        <translation>Angenommen und übergangen.</translation>
    </message>
    <message>
        <source>executable</source>
        <translation>Programm</translation>
    </message>
    <message>
        <source>A program that builders run.</source>
        <translation>Ein Programm, das Builder ausführen.</translation>
    </message>
    <message>
        <source>Absolute path, or a name on PATH; the entry&apos;s name by default.</source>
        <translation>Absoluter Pfad oder ein Name im PATH; sonst der Name des Eintrags.</translation>
    </message>
    <message>
        <source>Arguments before those of a command.</source>
        <translation>Argumente vor denen eines Befehls.</translation>
    </message>
    <message>
        <source>Arguments after those of a command.</source>
        <translation>Argumente nach denen eines Befehls.</translation>
    </message>
    <message>
        <source>storage builder</source>
        <translation>Speicher-Builder</translation>
    </message>
    <message>
        <source>module input</source>
        <translation>Eingabe des Moduls</translation>
    </message>
    <message>
        <source>Tags of every storage of this builder; a storage&apos;s own tags win.</source>
        <translation>Tags jedes Speichers dieses Builders; die eigenen eines Speichers gehen vor.</translation>
    </message>
    <message>
        <source>Inputs of the storage module.</source>
        <translation>Eingaben des Speichermoduls.</translation>
    </message>
    <message>
        <source>Encrypts at rest; the module&apos;s default is true.</source>
        <translation>Verschlüsselt, was gespeichert liegt; die Vorgabe des Moduls ist true.</translation>
    </message>
    <message>
        <source>Type of volume; the module&apos;s default is gp3.</source>
        <translation>Art des Datenträgers; die Vorgabe des Moduls ist gp3.</translation>
    </message>
    <message>
        <source>Performance mode; the module&apos;s default is generalPurpose.</source>
        <translation>Leistungsmodus; die Vorgabe des Moduls ist generalPurpose.</translation>
    </message>
    <message>
        <source>Lets a bucket that still has objects be destroyed.</source>
        <translation>Lässt einen Bucket zerstören, der noch Objekte hat.</translation>
    </message>
    <message>
        <source>Accepted; the AWS builders do not read it.</source>
        <translation>Angenommen; die AWS-Builder lesen es nicht.</translation>
    </message>
    <message>
        <source>Block volumes: each attached to one instance at a time.</source>
        <translation>Blockspeicher: jeder zu einer Zeit an einer Instanz.</translation>
    </message>
    <message>
        <source>storage builder &apos;%1&apos;: size must be positive, got %2</source>
        <translation>Speicher-Builder „%1“: size muss positiv sein, ist aber %2</translation>
    </message>
    <message>
        <source>Shared file systems, with an access point for each group.</source>
        <translation>Geteilte Dateisysteme, mit einem Zugang je Gruppe.</translation>
    </message>
    <message>
        <source>Buckets, with a prefix for each group.</source>
        <translation>Buckets, mit einem Präfix je Gruppe.</translation>
    </message>
    <message>
        <source>storage</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>A volume, file system or bucket that instances attach.</source>
        <translation>Ein Datenträger, Dateisystem oder Bucket, den Instanzen anhängen.</translation>
    </message>
    <message>
        <source>Accepted; the builder&apos;s runtime governs.</source>
        <translation>Angenommen; es gilt die Laufzeit des Builders.</translation>
    </message>
    <message>
        <source>Groups that may use it. Each gets a folder, access point or prefix of its own.</source>
        <translation>Gruppen, die ihn nutzen dürfen. Jede bekommt einen eigenen Ordner, Zugang oder Präfix.</translation>
    </message>
    <message>
        <source>Anyone may mount it to read.</source>
        <translation>Jeder darf ihn zum Lesen einhängen.</translation>
    </message>
    <message>
        <source>Mode of a group&apos;s folder: 2770 keeps others out, 2775 lets them read.</source>
        <translation>Modus des Gruppenordners: 2770 hält andere fern, 2775 lässt sie lesen.</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: an address begins with https:// or http:// and a host, such as https://state.example.org</source>
        <translation>Zustandsort „%1“: eine Adresse beginnt mit https:// oder http:// und einem Rechner, etwa https://state.example.org</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: an address carries no user name or password; use `username` and TF_HTTP_PASSWORD</source>
        <translation>Zustandsort „%1“: eine Adresse trägt weder Benutzernamen noch Passwort; nehmen Sie `username` und TF_HTTP_PASSWORD</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: an address ends with a path, without `?` or `#`; each root adds its own</source>
        <translation>Zustandsort „%1“: eine Adresse endet mit einem Pfad, ohne `?` und `#`; jede Wurzel hängt ihr eigenes Stück an</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: an address has no `.` or `..` segment</source>
        <translation>Zustandsort „%1“: eine Adresse hat kein Stück `.` oder `..`</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: a project is one step of a path, without &apos;/&apos;; got &apos;%2&apos;</source>
        <translation>Zustandsort „%1“: ein Projekt ist ein Schritt eines Pfads, ohne „/“; es ist aber „%2“</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: a method is a word in capital letters, such as POST; got &apos;%2&apos;</source>
        <translation>Zustandsort „%1“: eine Methode ist ein Wort in Großbuchstaben, etwa POST; sie ist aber „%2“</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: a number of tries or seconds must not be negative, got %2</source>
        <translation>Zustandsort „%1“: eine Zahl von Versuchen oder Sekunden darf nicht negativ sein, ist aber %2</translation>
    </message>
    <message>
        <source>Path of a service account&apos;s key file.</source>
        <translation>Pfad der Schlüsseldatei eines Dienstkontos.</translation>
    </message>
    <message>
        <source>Service account to act as.</source>
        <translation>Dienstkonto, in dessen Namen gehandelt wird.</translation>
    </message>
    <message>
        <source>Key that encrypts the state at rest.</source>
        <translation>Schlüssel, der den gespeicherten Zustand verschlüsselt.</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: `access_token` is not accepted; set GOOGLE_OAUTH_ACCESS_TOKEN where the tool runs</source>
        <translation>Zustandsort „%1“: `access_token` wird nicht angenommen; setzen Sie GOOGLE_OAUTH_ACCESS_TOKEN, wo das Werkzeug läuft</translation>
    </message>
    <message>
        <source>state backend &apos;%1&apos;: `encryption_key` is not accepted; set GOOGLE_ENCRYPTION_KEY where the tool runs</source>
        <translation>Zustandsort „%1“: `encryption_key` wird nicht angenommen; setzen Sie GOOGLE_ENCRYPTION_KEY, wo das Werkzeug läuft</translation>
    </message>
    <message>
        <source>Method that stores a state.</source>
        <translation>Methode, die einen Zustand ablegt.</translation>
    </message>
    <message>
        <source>&apos;%1&apos;: tests.post_bake.mounts: &apos;%2&apos; is not absolute; begin it with &apos;/&apos;</source>
        <translation>„%1“: tests.post_bake.mounts: „%2“ ist nicht absolut; beginnen Sie mit „/“</translation>
    </message>
    <message>
        <source>plugin</source>
        <translation>Erweiterung</translation>
    </message>
    <message>
        <source>A plugin that the bake requires.</source>
        <translation>Eine Erweiterung, die der Bau braucht.</translation>
    </message>
    <message>
        <source>Local name of the plugin.</source>
        <translation>Örtlicher Name der Erweiterung.</translation>
    </message>
    <message>
        <source>Version constraint, such as `&gt;= 1.2`.</source>
        <translation>Bedingung an die Fassung, etwa `&gt;= 1.2`.</translation>
    </message>
    <message>
        <source>Address of the plugin, such as `github.com/hashicorp/amazon`.</source>
        <translation>Adresse der Erweiterung, etwa `github.com/hashicorp/amazon`.</translation>
    </message>
    <message>
        <source>Plugins that the bake requires.</source>
        <translation>Erweiterungen, die der Bau braucht.</translation>
    </message>
    <message>
        <source>the runtime of its builder governs</source>
        <translation>die Laufzeit seines Builders bestimmt</translation>
    </message>
    <message>
        <source>%1: `%2` must be true, false, or names of builders and runtimes, not a mapping</source>
        <translation>%1: `%2` muss true, false oder Namen von Buildern und Laufzeiten sein, keine Zuordnung</translation>
    </message>
    <message>
        <source>How to sign in to AWS. Prefer a profile to storing keys in the project.</source>
        <translation>Die Anmeldung bei AWS. Ein Profil ist Schlüsseln im Projekt vorzuziehen.</translation>
    </message>
    <message>
        <source>Display name. Defaults to the subnet ID.</source>
        <translation>Anzeigename. Standard ist die Subnetz-ID.</translation>
    </message>
    <message>
        <source>Instances and volumes are created in the first subnet that has this set.</source>
        <translation>Instanzen und Volumes werden im ersten Subnetz mit dieser Einstellung erstellt.</translation>
    </message>
    <message>
        <source>Address range, for documentation only.</source>
        <translation>Adressbereich, nur zur Dokumentation.</translation>
    </message>
    <message>
        <source>Ignored.</source>
        <translation>Wird ignoriert.</translation>
    </message>
    <message>
        <source>Display name. Defaults to the VPC ID.</source>
        <translation>Anzeigename. Standard ist die VPC-ID.</translation>
    </message>
    <message>
        <source>ID of the VPC. With `default`, the VPC of the default subnet is used.</source>
        <translation>ID der VPC. Bei `default` gilt die VPC des Standardsubnetzes.</translation>
    </message>
    <message>
        <source>Security groups attached to every instance in addition to the generated one. EFS accepts connections from them.</source>
        <translation>Sicherheitsgruppen, die jede Instanz zusätzlich zur erzeugten erhält. EFS nimmt Verbindungen von ihnen an.</translation>
    </message>
    <message>
        <source>An AWS account and region for instances and storages.</source>
        <translation>Ein AWS-Konto und eine Region für Instanzen und Speicher.</translation>
    </message>
    <message>
        <source>Default EC2 instance type.</source>
        <translation>Standardtyp der EC2-Instanzen.</translation>
    </message>
    <message>
        <source>AWS account ID. Credentials for any other account are rejected.</source>
        <translation>AWS-Konto-ID. Zugangsdaten anderer Konten werden abgelehnt.</translation>
    </message>
    <message>
        <source>Default state backend of this runtime&apos;s root modules.</source>
        <translation>Standard-Backend für die Root-Module dieser Laufzeit.</translation>
    </message>
    <message>
        <source>Set to `ssm` to reach instances through AWS Systems Manager.</source>
        <translation>Mit `ssm` werden Instanzen über AWS Systems Manager erreicht.</translation>
    </message>
    <message>
        <source>IAM instance profile of launched instances. Requires session_mechanism: ssm.</source>
        <translation>IAM-Instanzprofil gestarteter Instanzen. Erfordert session_mechanism: ssm.</translation>
    </message>
    <message>
        <source>IAM instance profile of instances that bake images.</source>
        <translation>IAM-Instanzprofil der Instanzen, die Images bauen.</translation>
    </message>
    <message>
        <source>Time after which a failed ephemeral instance is destroyed, such as 2h or 1d.</source>
        <translation>Zeit, nach der eine fehlgeschlagene kurzlebige Instanz gelöscht wird, etwa 2h oder 1d.</translation>
    </message>
    <message>
        <source>Default image builder of runtime entries.</source>
        <translation>Standard-Image-Builder der Laufzeiteinträge.</translation>
    </message>
    <message>
        <source>User that configures the instance during a bake.</source>
        <translation>Benutzer, der die Instanz beim Image-Bau einrichtet.</translation>
    </message>
    <message>
        <source>SSH user for a bake.</source>
        <translation>SSH-Benutzer für den Image-Bau.</translation>
    </message>
    <message>
        <source>SR-IOV support of baked images.</source>
        <translation>SR-IOV-Unterstützung gebauter Images.</translation>
    </message>
    <message>
        <source>Custom service endpoints.</source>
        <translation>Eigene Dienstendpunkte.</translation>
    </message>
    <message>
        <source>An IAM role for the backend to assume.</source>
        <translation>Eine IAM-Rolle, die das Backend übernimmt.</translation>
    </message>
    <message>
        <source>Session duration, such as 1h.</source>
        <translation>Sitzungsdauer, etwa 1h.</translation>
    </message>
    <message>
        <source>External ID that the role requires.</source>
        <translation>Externe ID, die die Rolle verlangt.</translation>
    </message>
    <message>
        <source>Session policy, as JSON.</source>
        <translation>Sitzungsrichtlinie als JSON.</translation>
    </message>
    <message>
        <source>Source identity of the session.</source>
        <translation>Quellidentität der Sitzung.</translation>
    </message>
    <message>
        <source>An IAM role to assume with a web identity token.</source>
        <translation>Eine IAM-Rolle, die mit einem Web-Identitätstoken übernommen wird.</translation>
    </message>
    <message>
        <source>Stores state in a Google Cloud Storage bucket.</source>
        <translation>Speichert den Zustand in einem Bucket von Google Cloud Storage.</translation>
    </message>
    <message>
        <source>Prefix of the state objects. Each root module appends its name.</source>
        <translation>Präfix der Zustandsobjekte. Jedes Root-Modul hängt seinen Namen an.</translation>
    </message>
    <message>
        <source>Delegation chain for impersonation.</source>
        <translation>Delegationskette für die Identitätsübernahme.</translation>
    </message>
    <message>
        <source>Custom service endpoint.</source>
        <translation>Eigener Dienstendpunkt.</translation>
    </message>
    <message>
        <source>Stores state on an HTTP server, at `&lt;address&gt;/&lt;project&gt;/&lt;root&gt;`.</source>
        <translation>Speichert den Zustand auf einem HTTP-Server unter `&lt;address&gt;/&lt;project&gt;/&lt;root&gt;`.</translation>
    </message>
    <message>
        <source>Base URL of the server. Each root module appends `/&lt;project&gt;/&lt;root&gt;`.</source>
        <translation>Basis-URL des Servers. Jedes Root-Modul hängt `/&lt;project&gt;/&lt;root&gt;` an.</translation>
    </message>
    <message>
        <source>First path segment of every state. Defaults to the project ID.</source>
        <translation>Erstes Pfadsegment jedes Zustands. Standard ist die Projekt-ID.</translation>
    </message>
    <message>
        <source>Base URL for locking. Defaults to address.</source>
        <translation>Basis-URL zum Sperren. Standard ist address.</translation>
    </message>
    <message>
        <source>Base URL for unlocking. Defaults to lock_address.</source>
        <translation>Basis-URL zum Entsperren. Standard ist lock_address.</translation>
    </message>
    <message>
        <source>HTTP method that acquires a lock.</source>
        <translation>HTTP-Methode zum Sperren.</translation>
    </message>
    <message>
        <source>HTTP method that releases a lock.</source>
        <translation>HTTP-Methode zum Entsperren.</translation>
    </message>
    <message>
        <source>User name for HTTP basic authentication.</source>
        <translation>Benutzername für die HTTP-Basisauthentifizierung.</translation>
    </message>
    <message>
        <source>The password, encrypted. Defaults to TF_HTTP_PASSWORD.</source>
        <translation>Das Passwort, verschlüsselt. Standard ist TF_HTTP_PASSWORD.</translation>
    </message>
    <message>
        <source>Skips TLS certificate verification.</source>
        <translation>Überspringt die Prüfung des TLS-Zertifikats.</translation>
    </message>
    <message>
        <source>Maximum number of retries.</source>
        <translation>Höchstzahl der Wiederholungen.</translation>
    </message>
    <message>
        <source>Minimum wait between retries, in seconds.</source>
        <translation>Kürzeste Wartezeit zwischen Wiederholungen in Sekunden.</translation>
    </message>
    <message>
        <source>Maximum wait between retries, in seconds.</source>
        <translation>Längste Wartezeit zwischen Wiederholungen in Sekunden.</translation>
    </message>
    <message>
        <source>CA certificate that verifies the server, in PEM format.</source>
        <translation>CA-Zertifikat zur Prüfung des Servers im PEM-Format.</translation>
    </message>
    <message>
        <source>Client certificate, in PEM format.</source>
        <translation>Client-Zertifikat im PEM-Format.</translation>
    </message>
    <message>
        <source>Private key of the client certificate, encrypted. Defaults to TF_HTTP_CLIENT_PRIVATE_KEY_PEM.</source>
        <translation>Privater Schlüssel des Client-Zertifikats, verschlüsselt. Standard ist TF_HTTP_CLIENT_PRIVATE_KEY_PEM.</translation>
    </message>
    <message>
        <source>Stores state in an S3 bucket.</source>
        <translation>Speichert den Zustand in einem S3-Bucket.</translation>
    </message>
    <message>
        <source>Prefix of the object keys. Each root module appends `&lt;root&gt;.tfstate`.</source>
        <translation>Präfix der Objektschlüssel. Jedes Root-Modul hängt `&lt;root&gt;.tfstate` an.</translation>
    </message>
    <message>
        <source>Locks with an object beside the state. Requires OpenTofu or Terraform 1.10.</source>
        <translation>Sperrt mit einem Objekt neben dem Zustand. Erfordert OpenTofu oder Terraform 1.10.</translation>
    </message>
    <message>
        <source>DynamoDB table that holds the locks. It can be used together with use_lockfile.</source>
        <translation>DynamoDB-Tabelle für die Sperren. Lässt sich mit use_lockfile kombinieren.</translation>
    </message>
    <message>
        <source>AWS profile used to access the bucket.</source>
        <translation>AWS-Profil für den Zugriff auf den Bucket.</translation>
    </message>
    <message>
        <source>Hosts that bypass the proxy, as a list or a comma-separated string.</source>
        <translation>Hosts, die den Proxy umgehen, als Liste oder durch Kommas getrennt.</translation>
    </message>
    <message>
        <source>Skips validating the credentials with STS.</source>
        <translation>Überspringt die Prüfung der Zugangsdaten durch STS.</translation>
    </message>
    <message>
        <source>Skips validating the region name.</source>
        <translation>Überspringt die Prüfung des Regionsnamens.</translation>
    </message>
    <message>
        <source>Skips requesting the account ID.</source>
        <translation>Überspringt die Abfrage der Konto-ID.</translation>
    </message>
    <message>
        <source>Skips the EC2 instance metadata service.</source>
        <translation>Überspringt den EC2-Instanzmetadatendienst.</translation>
    </message>
    <message>
        <source>Omits checksums, for S3-compatible services that do not support them.</source>
        <translation>Lässt Prüfsummen weg, für S3-kompatible Dienste, die sie nicht unterstützen.</translation>
    </message>
    <message>
        <source>Uses dual-stack (IPv4 and IPv6) endpoints.</source>
        <translation>Verwendet Dual-Stack-Endpunkte (IPv4 und IPv6).</translation>
    </message>
    <message>
        <source>Uses FIPS endpoints.</source>
        <translation>Verwendet FIPS-Endpunkte.</translation>
    </message>
    <message>
        <source>An IAM role to assume.</source>
        <translation>Eine zu übernehmende IAM-Rolle.</translation>
    </message>
    <message>
        <source>Stores state in files on your computer.</source>
        <translation>Speichert den Zustand in Dateien auf Ihrem Computer.</translation>
    </message>
    <message>
        <source>Directory of the state files, absolute or relative to the project.</source>
        <translation>Verzeichnis der Zustandsdateien, absolut oder relativ zum Projekt.</translation>
    </message>
    <message>
        <source>An externally managed builder. Any key is accepted.</source>
        <translation>Ein extern verwalteter Builder. Jeder Schlüssel wird akzeptiert.</translation>
    </message>
    <message>
        <source>A provider that the root module requires.</source>
        <translation>Ein Provider, den das Root-Modul braucht.</translation>
    </message>
    <message>
        <source>Free-form description.</source>
        <translation>Freie Beschreibung.</translation>
    </message>
    <message>
        <source>Alternative names for use in references.</source>
        <translation>Alternative Namen für Verweise.</translation>
    </message>
    <message>
        <source>Tags of the created resources.</source>
        <translation>Tags der erstellten Ressourcen.</translation>
    </message>
    <message>
        <source>Selects the builder&apos;s implementation.</source>
        <translation>Wählt die Implementierung des Builders.</translation>
    </message>
    <message>
        <source>Used when a reference is omitted or is `default`. Set it on one entry of each list.</source>
        <translation>Gilt, wenn ein Verweis fehlt oder `default` lautet. Setzen Sie es bei einem Eintrag jeder Liste.</translation>
    </message>
    <message>
        <source>State backend of this root module. Defaults to the runtime&apos;s, then to the default backend.</source>
        <translation>Backend dieses Root-Moduls. Ohne Angabe gilt das der Laufzeit, sonst das Standard-Backend.</translation>
    </message>
    <message>
        <source>Providers of the root module. Defaults to any version of hashicorp/aws.</source>
        <translation>Provider des Root-Moduls. Standard ist eine beliebige Version von hashicorp/aws.</translation>
    </message>
    <message>
        <source>Blocks any run that would destroy it, also after its entry is removed. To lift the protection, set it to false and apply.</source>
        <translation>Blockiert jeden Lauf, der die Ressource löschen würde, auch nach dem Entfernen des Eintrags. Zum Aufheben auf false setzen und anwenden.</translation>
    </message>
    <message>
        <source>What removing the entry does. With retain, the resource stays in AWS and is imported when you declare it again.</source>
        <translation>Was das Entfernen des Eintrags bewirkt. Mit retain bleibt die Ressource in AWS und wird importiert, wenn Sie sie erneut deklarieren.</translation>
    </message>
    <message>
        <source>Earlier names. A resource recorded under one of them is renamed instead of destroyed.</source>
        <translation>Frühere Namen. Eine darunter erfasste Ressource wird umbenannt statt gelöscht.</translation>
    </message>
    <message>
        <source>stock image</source>
        <translation>fertiges Image</translation>
    </message>
    <message>
        <source>ID of an AMI in the runtime&apos;s region.</source>
        <translation>ID eines AMI in der Region der Laufzeit.</translation>
    </message>
    <message>
        <source>Name of an SSM parameter whose value is an AMI ID.</source>
        <translation>Name eines SSM-Parameters, dessen Wert eine AMI-ID ist.</translation>
    </message>
    <message>
        <source>Account ID of the AMI&apos;s owner, or amazon or self. Requires name.</source>
        <translation>Konto-ID des AMI-Eigentümers, amazon oder self. Erfordert name.</translation>
    </message>
    <message>
        <source>AMI name, with * and ? as wildcards. The newest match is used. Requires owner.</source>
        <translation>AMI-Name mit * und ? als Platzhaltern. Der neueste Treffer gilt. Erfordert owner.</translation>
    </message>
    <message>
        <source>Storage or identity types whose software the AMI already contains, such as efs for amazon-efs-utils.</source>
        <translation>Speicher- oder Identitätstypen, deren Software das AMI schon enthält, etwa efs für amazon-efs-utils.</translation>
    </message>
    <message>
        <source>A runtime on which the image is available.</source>
        <translation>Eine Laufzeit, in der das Image verfügbar ist.</translation>
    </message>
    <message>
        <source>The image builder, which determines the runtime.</source>
        <translation>Der Image-Builder, der die Laufzeit bestimmt.</translation>
    </message>
    <message>
        <source>How a bake finds its source AMI. To boot an existing AMI, use stock_image.</source>
        <translation>Wie der Image-Bau sein Quell-AMI findet. Zum Starten eines vorhandenen AMI dient stock_image.</translation>
    </message>
    <message>
        <source>Tests of the image. `verify instance` runs those under post_bake.</source>
        <translation>Tests des Images. `verify instance` führt die unter post_bake aus.</translation>
    </message>
    <message>
        <source>Tests to run on a launched instance.</source>
        <translation>Tests auf einer gestarteten Instanz.</translation>
    </message>
    <message>
        <source>A base image: its operating system, stock image and supported features.</source>
        <translation>Ein Basis-Image: Betriebssystem, fertiges Image und unterstützte Funktionen.</translation>
    </message>
    <message>
        <source>Identity types that its instances support.</source>
        <translation>Identitätstypen, die seine Instanzen unterstützen.</translation>
    </message>
    <message>
        <source>Storage types that its instances can mount.</source>
        <translation>Speichertypen, die seine Instanzen einhängen können.</translation>
    </message>
    <message>
        <source>Name of the administrator account. It is created on a stock image if admin keys are declared.</source>
        <translation>Name des Administratorkontos. Auf einem fertigen Image wird es erstellt, wenn Admin-Schlüssel deklariert sind.</translation>
    </message>
    <message>
        <source>The runtimes on which it is available: at least one, each with a different image builder.</source>
        <translation>Die Laufzeiten, in denen es verfügbar ist: mindestens eine, jede mit einem anderen Image-Builder.</translation>
    </message>
    <message>
        <source>Changes that a bake applies to the parent image, in order.</source>
        <translation>Änderungen, die der Bau der Reihe nach am Ausgangs-Image vornimmt.</translation>
    </message>
    <message>
        <source>Creates POSIX groups on the instances.</source>
        <translation>Erstellt POSIX-Gruppen auf den Instanzen.</translation>
    </message>
    <message>
        <source>Login shell of the group&apos;s users.</source>
        <translation>Login-Shell der Benutzer dieser Gruppe.</translation>
    </message>
    <message>
        <source>Creates POSIX accounts on the instances.</source>
        <translation>Erstellt POSIX-Konten auf den Instanzen.</translation>
    </message>
    <message>
        <source>Template for a user&apos;s default email address.</source>
        <translation>Vorlage für die Standard-E-Mail-Adresse eines Benutzers.</translation>
    </message>
    <message>
        <source>Template for a user&apos;s default description.</source>
        <translation>Vorlage für die Standardbeschreibung eines Benutzers.</translation>
    </message>
    <message>
        <source>Marks the administrators&apos; group. Exactly one group must have it.</source>
        <translation>Kennzeichnet die Administratorengruppe. Muss bei genau einer Gruppe gesetzt sein.</translation>
    </message>
    <message>
        <source>Users who administer its instances.</source>
        <translation>Benutzer, die ihre Instanzen verwalten.</translation>
    </message>
    <message>
        <source>true: admins are also members. false: admins are not members, and are not in the group on instances.</source>
        <translation>true: Admins sind auch Mitglieder. false: Admins sind keine Mitglieder und gehören auf Instanzen nicht zur Gruppe.</translation>
    </message>
    <message>
        <source>Group ID on every instance, at least 1024. `default` or 0 lets an identity system assign it.</source>
        <translation>Gruppen-ID auf jeder Instanz, mindestens 1024. Bei `default` oder 0 vergibt sie ein Identitätssystem.</translation>
    </message>
    <message>
        <source>Stops managing the group. Neither it nor its users are created on new instances.</source>
        <translation>Beendet die Verwaltung der Gruppe. Weder sie noch ihre Benutzer werden auf neuen Instanzen erstellt.</translation>
    </message>
    <message>
        <source>Name of an IAM role and its instance profile. The group&apos;s instances use it instead of session_instance_profile.</source>
        <translation>Name einer IAM-Rolle und ihres Instanzprofils. Die Instanzen der Gruppe verwenden es statt session_instance_profile.</translation>
    </message>
    <message>
        <source>Not allowed: a user has one name.</source>
        <translation>Nicht erlaubt: Ein Benutzer hat nur einen Namen.</translation>
    </message>
    <message>
        <source>Marks an account that is used for automation.</source>
        <translation>Kennzeichnet ein Konto für die Automatisierung.</translation>
    </message>
    <message>
        <source>Set to false if another system creates the account.</source>
        <translation>Auf false setzen, wenn ein anderes System das Konto erstellt.</translation>
    </message>
    <message>
        <source>The project&apos;s %1s.</source>
        <translation>Die Einträge der Art %1 im Projekt.</translation>
    </message>
    <message>
        <source>Accepted for compatibility with the Python cs-image-system.</source>
        <translation>Wird zur Kompatibilität mit dem Python-Programm cs-image-system akzeptiert.</translation>
    </message>
    <message>
        <source>Checks before a run.</source>
        <translation>Prüfungen vor einem Lauf.</translation>
    </message>
    <message>
        <source>Who can decrypt encrypted values.</source>
        <translation>Wer verschlüsselte Werte entschlüsseln kann.</translation>
    </message>
    <message>
        <source>Exceptions for the secret scan.</source>
        <translation>Ausnahmen für die Suche nach Geheimnissen.</translation>
    </message>
    <message>
        <source>Text to ignore in matches, in any case. `path:&lt;pattern&gt;` skips a whole file.</source>
        <translation>Text, der in Treffern unabhängig von der Großschreibung ignoriert wird. `path:&lt;pattern&gt;` überspringt eine ganze Datei.</translation>
    </message>
    <message>
        <source>Project settings, and any keys of your own for templates.</source>
        <translation>Projekteinstellungen und eigene Schlüssel für Vorlagen.</translation>
    </message>
    <message>
        <source>Which identity root modules may apply:</source>
        <translation>Welche Root-Module für Identitäten angewendet werden dürfen:</translation>
    </message>
    <message>
        <source>Which storage root modules may apply:</source>
        <translation>Welche Root-Module für Speicher angewendet werden dürfen:</translation>
    </message>
    <message>
        <source>Which instance root modules may apply:</source>
        <translation>Welche Root-Module für Instanzen angewendet werden dürfen:</translation>
    </message>
    <message>
        <source>Root modules store their state in the declared backends and can read each other&apos;s outputs.</source>
        <translation>Root-Module speichern ihren Zustand in den deklarierten Backends und können die Ausgaben der anderen lesen.</translation>
    </message>
    <message>
        <source>Location of the modules: relative to the project, absolute, or a remote source.</source>
        <translation>Ort der Module: relativ zum Projekt, absolut oder eine entfernte Quelle.</translation>
    </message>
    <message>
        <source>Instances that are not ephemeral must use released builds.</source>
        <translation>Dauerhafte Instanzen müssen freigegebene Builds verwenden.</translation>
    </message>
    <message>
        <source>The gate also blocks data loss other than destroys, unknown plan content and a lost state.</source>
        <translation>Das Gate blockiert auch Datenverlust ohne Löschung, unbekannte Planinhalte und einen verlorenen Zustand.</translation>
    </message>
    <message>
        <source>Builder types to accept as externally managed.</source>
        <translation>Builder-Typen, die als extern verwaltet gelten.</translation>
    </message>
    <message>
        <source>Project settings.</source>
        <translation>Projekteinstellungen.</translation>
    </message>
    <message>
        <source>Directory of the generated files, relative to the project.</source>
        <translation>Verzeichnis der erzeugten Dateien, relativ zum Projekt.</translation>
    </message>
    <message>
        <source>Format of `execution.timestamp`.</source>
        <translation>Format von `execution.timestamp`.</translation>
    </message>
    <message>
        <source>Determines how the version is queried, if the name does not.</source>
        <translation>Bestimmt, wie die Version abgefragt wird, sofern das nicht aus dem Namen folgt.</translation>
    </message>
    <message>
        <source>Allowed versions, such as `&gt;=1.10,&lt;2`.</source>
        <translation>Erlaubte Versionen, etwa `&gt;=1.10,&lt;2`.</translation>
    </message>
    <message>
        <source>Inputs of the storage module. Omitted ones use the module&apos;s defaults.</source>
        <translation>Eingaben des Speichermoduls. Für fehlende gelten seine Standardwerte.</translation>
    </message>
    <message>
        <source>Your own values, for templates. On EFS, file_system_id adopts an existing file system instead of creating one.</source>
        <translation>Eigene Werte für Vorlagen. Bei EFS übernimmt file_system_id ein vorhandenes Dateisystem, statt eines zu erstellen.</translation>
    </message>
    <message>
        <source>Bucket of a storage that has no bucket_name.</source>
        <translation>Bucket eines Speichers ohne bucket_name.</translation>
    </message>
    <message>
        <source>The desired state. Archived and destroyed storages cannot be attached.</source>
        <translation>Der gewünschte Zustand. Archivierte und gelöschte Speicher lassen sich nicht anhängen.</translation>
    </message>
    <message>
        <source>When data changes storage class or expires. EFS: ia_days, archive_days. S3: transition_days, storage_class, expire_days, prefix.</source>
        <translation>Wann Daten die Speicherklasse wechseln oder ablaufen. EFS: ia_days, archive_days. S3: transition_days, storage_class, expire_days, prefix.</translation>
    </message>
    <message>
        <source>EFS only. With access-points, clients must use TLS and an access point, and the iam_role of its group if that has one.</source>
        <translation>Nur EFS. Mit access-points müssen Clients TLS, einen Zugriffspunkt und gegebenenfalls die iam_role seiner Gruppe verwenden.</translation>
    </message>
    <message>
        <source>Stores no state. Each run finds the resources by their ownership tags.</source>
        <translation>Speichert keinen Zustand. Jeder Lauf findet die Ressourcen anhand ihrer Besitz-Tags.</translation>
    </message>
    <message>
        <source>Resources are tagged with this prefix and the builder&apos;s name. Must be unique in the AWS account. Defaults to the project&apos;s ID.</source>
        <translation>Ressourcen erhalten ein Tag aus diesem Präfix und dem Namen des Builders. Muss im AWS-Konto eindeutig sein. Standard ist die ID des Projekts.</translation>
    </message>
    <message>
        <source>A shared directory or `s3://BUCKET/PREFIX`. A lease stored there lets only one apply run at a time.</source>
        <translation>Ein gemeinsames Verzeichnis oder `s3://BUCKET/PREFIX`. Eine dort gespeicherte Sperre verhindert gleichzeitiges Anwenden.</translation>
    </message>
    <message>
        <source>Size of the root volume in GiB; by default the image&apos;s. It can grow, but not shrink.</source>
        <translation>Größe des Root-Volumes in GiB; standardmäßig die des Images. Es kann wachsen, aber nicht schrumpfen.</translation>
    </message>
    <message>
        <source>Tags that other systems own. Plans and drift checks leave them alone. End a key with * to match a prefix.</source>
        <translation>Tags, die anderen Systemen gehören. Pläne und Drift-Prüfungen lassen sie unberührt. Ein * am Ende steht für ein Präfix.</translation>
    </message>
    <message>
        <source>storage &apos;%1&apos;: keep_days must be from 1 to 36500, but is %2</source>
        <translation>Speicher „%1“: keep_days muss zwischen 1 und 36500 liegen, ist aber %2</translation>
    </message>
    <message>
        <source>backup</source>
        <translation>Sicherung</translation>
    </message>
    <message>
        <source>Backups that AWS takes by itself.</source>
        <translation>Sicherungen, die AWS selbst erstellt.</translation>
    </message>
    <message>
        <source>Whether new backups are taken.</source>
        <translation>Ob neue Sicherungen erstellt werden.</translation>
    </message>
    <message>
        <source>How long EBS keeps a snapshot, and S3 an old version. EFS keeps backups for 35 days.</source>
        <translation>Wie lange EBS einen Snapshot und S3 eine alte Version aufbewahrt. EFS bewahrt Sicherungen 35 Tage auf.</translation>
    </message>
    <message>
        <source>a disk&apos;s size is its `size:` or its builder&apos;s</source>
        <translation>die Größe eines Volumes ist sein `size:` oder das seines Builders</translation>
    </message>
    <message>
        <source>When AWS starts and stops the instance.</source>
        <translation>Wann AWS die Instanz startet und stoppt.</translation>
    </message>
    <message>
        <source>OpenSSH public keys, installed on the instances of a stock image.</source>
        <translation>Öffentliche OpenSSH-Schlüssel, die auf den Instanzen eines Standard-Images installiert werden.</translation>
    </message>
    <message>
        <source>schedule</source>
        <translation>Zeitplan</translation>
    </message>
    <message>
        <source>Time of day to start it, such as &quot;08:00&quot;.</source>
        <translation>Uhrzeit, zu der sie startet, etwa &quot;08:00&quot;.</translation>
    </message>
    <message>
        <source>Time of day to stop it. A time before `start` means the next day.</source>
        <translation>Uhrzeit, zu der sie stoppt. Eine Uhrzeit vor `start` meint den nächsten Tag.</translation>
    </message>
    <message>
        <source>Days of the week, from mon to sun; by default every day.</source>
        <translation>Wochentage, von mon bis sun; standardmäßig jeder Tag.</translation>
    </message>
    <message>
        <source>IANA time zone, such as Europe/Berlin or UTC.</source>
        <translation>IANA-Zeitzone, etwa Europe/Berlin oder UTC.</translation>
    </message>
    <message>
        <source>An apply updates the accounts, mounts and file systems of running instances through SSM.</source>
        <translation>Das Anwenden aktualisiert Konten, Einhängungen und Dateisysteme laufender Instanzen über SSM.</translation>
    </message>
    <message>
        <source>Size in GiB of the volumes that have no `size` of their own.</source>
        <translation>Größe der Volumes ohne eigenes `size`, in GiB.</translation>
    </message>
    <message>
        <source>EBS only. Provisioned operations per second, for gp3, io1 and io2.</source>
        <translation>Nur EBS. Bereitgestellte Operationen pro Sekunde, für gp3, io1 und io2.</translation>
    </message>
    <message>
        <source>EBS only. Provisioned throughput in MiB/s, for gp3.</source>
        <translation>Nur EBS. Bereitgestellter Durchsatz in MiB/s, für gp3.</translation>
    </message>
    <message>
        <source>EBS only. The snapshot that a new volume is restored from.</source>
        <translation>Nur EBS. Der Snapshot, aus dem ein neues Volume wiederhergestellt wird.</translation>
    </message>
    <message>
        <source>Scheduled snapshots for EBS, automatic backups for EFS, and versioning for S3.</source>
        <translation>Geplante Snapshots für EBS, automatische Sicherungen für EFS und Versionierung für S3.</translation>
    </message>
    <message>
        <source>server registry</source>
        <translation>Serververzeichnis</translation>
    </message>
    <message>
        <source>Such as `https://example.pam.okta.com`.</source>
        <translation>Zum Beispiel `https://example.pam.okta.com`.</translation>
    </message>
    <message>
        <source>Name of the team.</source>
        <translation>Name des Teams.</translation>
    </message>
    <message>
        <source>Instance type of the bake.</source>
        <translation>Instanztyp beim Backen.</translation>
    </message>
    <message>
        <source>The same, if machine_type is not set.</source>
        <translation>Dasselbe, wenn machine_type nicht gesetzt ist.</translation>
    </message>
    <message>
        <source>SSH user of the bake.</source>
        <translation>SSH-Benutzer beim Backen.</translation>
    </message>
    <message>
        <source>More tags of the baked AMI.</source>
        <translation>Weitere Tags des gebackenen AMI.</translation>
    </message>
    <message>
        <source>Tests in the bake, which replace the image&apos;s on this runtime.</source>
        <translation>Tests beim Backen, die auf dieser Runtime die des Images ersetzen.</translation>
    </message>
    <message>
        <source>The AMI that a bake starts from.</source>
        <translation>Das AMI, von dem das Backen ausgeht.</translation>
    </message>
    <message>
        <source>Size in GiB of the baked root volume.</source>
        <translation>Größe des gebackenen Root-Volumes in GiB.</translation>
    </message>
    <message>
        <source>Accounts that may own the AMI that `query` finds.</source>
        <translation>Konten, denen das von `query` gefundene AMI gehören darf.</translation>
    </message>
    <message>
        <source>Finds the AMI that a bake starts from, by the EC2 filters under `filters`. Replaces stock_image for bakes.</source>
        <translation>Findet das AMI, von dem das Backen ausgeht, anhand der EC2-Filter unter `filters`. Ersetzt stock_image beim Backen.</translation>
    </message>
    <message>
        <source>The SSH user of the AMI that a bake starts from.</source>
        <translation>Der SSH-Benutzer des AMI, von dem das Backen ausgeht.</translation>
    </message>
    <message>
        <source>Size in GiB of the baked root volume. The default is that of the source AMI.</source>
        <translation>Größe des gebackenen Root-Volumes in GiB. Standard ist die des Quell-AMI.</translation>
    </message>
    <message>
        <source>If true, the default of update.policy is full.</source>
        <translation>Bei true ist full der Standard von update.policy.</translation>
    </message>
    <message>
        <source>Links images to the runtime on which they are baked and launched. Any key is accepted.</source>
        <translation>Verbindet Images mit der Runtime, auf der sie gebacken und gestartet werden. Jeder Schlüssel wird akzeptiert.</translation>
    </message>
    <message>
        <source>Instance type of its bakes. The default is the runtime&apos;s.</source>
        <translation>Instanztyp beim Backen. Standard ist der der Runtime.</translation>
    </message>
    <message>
        <source>Variables for every modification: in the environment of scripts, and as extra variables of playbooks.</source>
        <translation>Variablen für jede Modifikation: in der Umgebung von Skripten und als zusätzliche Variablen von Playbooks.</translation>
    </message>
    <message>
        <source>How a bake runs the modifications of images. Any key is accepted.</source>
        <translation>Wie die Modifikationen von Images beim Backen ausgeführt werden. Jeder Schlüssel wird akzeptiert.</translation>
    </message>
    <message>
        <source>The user who runs the modifications.</source>
        <translation>Der Benutzer, der die Modifikationen ausführt.</translation>
    </message>
    <message>
        <source>For bash-remote: environment variables of the scripts.</source>
        <translation>Für bash-remote: Umgebungsvariablen der Skripte.</translation>
    </message>
    <message>
        <source>For bash-remote: Packer&apos;s command that runs a script.</source>
        <translation>Für bash-remote: der Packer-Befehl, der ein Skript ausführt.</translation>
    </message>
    <message>
        <source>For bash-remote: true if a script ends the connection, as a reboot does.</source>
        <translation>Für bash-remote: true, wenn ein Skript die Verbindung beendet, etwa durch einen Neustart.</translation>
    </message>
    <message>
        <source>For ansible: more arguments of ansible-playbook.</source>
        <translation>Für ansible: weitere Argumente von ansible-playbook.</translation>
    </message>
    <message>
        <source>For ansible: the connection plugin.</source>
        <translation>Für ansible: das Verbindungs-Plugin.</translation>
    </message>
    <message>
        <source>With follow, every run looks up the stock image again, and a new build of the parent makes a bake due. Pinned instances still keep their AMI.</source>
        <translation>Mit follow sucht jeder Lauf das Standard-Image erneut, und ein neuer Build des übergeordneten Images macht das Backen fällig. Fixierte Instanzen behalten ihr AMI.</translation>
    </message>
    <message>
        <source>x86_64 or arm64. Validation compares it with the instance types.</source>
        <translation>x86_64 oder arm64. Die Validierung vergleicht den Wert mit den Instanztypen.</translation>
    </message>
    <message>
        <source>Size in GiB of the root volume of its bakes, and of instances that are launched from a stock image.</source>
        <translation>Größe des Root-Volumes in GiB beim Backen und bei Instanzen, die von einem Standard-Image gestartet werden.</translation>
    </message>
    <message>
        <source>Enables `bake`, which builds AMIs with Packer, and the release and retention lifecycles.</source>
        <translation>Aktiviert `bake`, das AMIs mit Packer baut, sowie die Lebenszyklen release und retention.</translation>
    </message>
    <message>
        <source>Whole US dollars per month. `cost` and the review warn when the estimate is higher.</source>
        <translation>Ganze US-Dollar pro Monat. `cost` und die Prüfansicht warnen, wenn die Schätzung höher ist.</translation>
    </message>
    <message>
        <source>monthly_budget is %1, but must be 0 or more. Remove the key for no budget.</source>
        <translation>monthly_budget ist %1, muss aber 0 oder mehr sein. Entfernen Sie den Schlüssel, wenn es kein Budget gibt.</translation>
    </message>
    <message>
        <source>For an Okta group builder: an apply checks host names in Okta Privileged Access, adds alternative names, and removes the registrations of destroyed instances.</source>
        <translation>Für einen Okta-Gruppen-Builder: Das Anwenden prüft Hostnamen in Okta Privileged Access, ergänzt alternative Namen und entfernt die Registrierungen gelöschter Instanzen.</translation>
    </message>
    <message>
        <source>Generates a root module that reads the GIDs of this builder&apos;s groups from Okta. Leave it off if the Python program manages the groups.</source>
        <translation>Erzeugt ein Root-Modul, das die GIDs der Gruppen dieses Builders aus Okta liest. Lassen Sie es aus, wenn das Python-Programm die Gruppen verwaltet.</translation>
    </message>
    <message>
        <source>ID of the subnet, or `default` for the default VPC&apos;s subnet in `availability_zone`.</source>
        <translation>ID des Subnetzes, oder `default` für das Subnetz der Standard-VPC in `availability_zone`.</translation>
    </message>
    <message>
        <source>A root module for instances on an AWS runtime.</source>
        <translation>Ein Root-Modul für Instanzen auf einer AWS-Runtime.</translation>
    </message>
    <message>
        <source>An EC2 instance that is launched from an image.</source>
        <translation>Eine EC2-Instanz, die aus einem Image gestartet wird.</translation>
    </message>
    <message>
        <source>The instance builder, whose root module creates it.</source>
        <translation>Der Instanz-Builder, dessen Root-Modul sie erstellt.</translation>
    </message>
    <message>
        <source>The runtime of its builder. Only the builder&apos;s `runtime` decides where it is launched.</source>
        <translation>Die Runtime ihres Builders. Nur dessen `runtime` entscheidet, wo sie gestartet wird.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not valid here; write a plain value such as %2</source>
        <translation>&apos;%1&apos; ist hier nicht gültig; schreiben Sie einen einfachen Wert wie %2</translation>
    </message>
    <message>
        <source>this version of CSIS Studio does not know `defaults: %1`; its newest is %2. If the number is correct, upgrade CSIS Studio.</source>
        <translation>diese Version von CSIS Studio kennt `defaults: %1` nicht; die neueste ist %2. Wenn die Zahl stimmt, aktualisieren Sie CSIS Studio.</translation>
    </message>
    <message>
        <source>The version of the implied values. It keeps them the same in every later release.</source>
        <translation>Die Version der impliziten Werte. Durch sie bleiben diese in jeder späteren Ausgabe gleich.</translation>
    </message>
    <message>
        <source>Zone of the instances and volumes. Defaults to the region&apos;s zone a, or to the zone of `subnet_id`.</source>
        <translation>Zone der Instanzen und Volumes. Standard ist die Zone a der Region oder die Zone von `subnet_id`.</translation>
    </message>
    <message>
        <source>Subnet of the instances. Defaults to the zone&apos;s subnet in the default VPC.</source>
        <translation>Subnetz der Instanzen. Standard ist das Subnetz der Zone in der Standard-VPC.</translation>
    </message>
    <message>
        <source>a storage builder&apos;s module inputs go under `variables`</source>
        <translation>die Moduleingaben eines Speicher-Builders stehen unter `variables`</translation>
    </message>
    <message>
        <source>an instance belongs to the `group` of its image</source>
        <translation>eine Instanz gehört zur `group` ihres Images</translation>
    </message>
    <message>
        <source>User &apos;%1&apos; cannot have aliases. Remove `aliases`.</source>
        <translation>Der Benutzer &apos;%1&apos; kann keine Aliasse haben. Entfernen Sie `aliases`.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos;: the group ALL is no longer supported. List the groups, or set `public_read: true`.</source>
        <translation>Speicher &apos;%1&apos;: Die Gruppe ALL wird nicht mehr unterstützt. Führen Sie die Gruppen auf, oder setzen Sie `public_read: true`.</translation>
    </message>
    <message>
        <source>Takes a snapshot before an EBS volume, or an instance&apos;s root volume, is deleted. Defaults to `config.final_snapshots`.</source>
        <translation>Erstellt einen Snapshot, bevor ein EBS-Volume oder das Root-Volume einer Instanz gelöscht wird. Standard ist `config.final_snapshots`.</translation>
    </message>
    <message>
        <source>removal request</source>
        <translation>Löschanforderung</translation>
    </message>
    <message>
        <source>A request to delete one resource, or to stop managing it.</source>
        <translation>Eine Anforderung, eine Ressource zu löschen oder nicht mehr zu verwalten.</translation>
    </message>
    <message>
        <source>What the entry declared.</source>
        <translation>Was der Eintrag deklariert hat.</translation>
    </message>
    <message>
        <source>The name that the entry had.</source>
        <translation>Der Name, den der Eintrag hatte.</translation>
    </message>
    <message>
        <source>The resource. A later one with the same name is not affected.</source>
        <translation>Die Ressource. Eine spätere mit demselben Namen ist nicht betroffen.</translation>
    </message>
    <message>
        <source>Leaves the resource in AWS and stops managing it.</source>
        <translation>Lässt die Ressource in AWS und verwaltet sie nicht mehr.</translation>
    </message>
    <message>
        <source>Takes a final snapshot even if the last apply recorded none.</source>
        <translation>Erstellt einen letzten Snapshot, auch wenn das letzte Anwenden keinen vermerkt hat.</translation>
    </message>
    <message>
        <source>A missing entry deletes nothing. Use `remove` to request a deletion.</source>
        <translation>Ein fehlender Eintrag löscht nichts. Fordern Sie eine Löschung mit `remove` an.</translation>
    </message>
    <message>
        <source>The default of `final_snapshot` for volumes and instances.</source>
        <translation>Der Standardwert von `final_snapshot` für Volumes und Instanzen.</translation>
    </message>
    <message>
        <source>Earlier values of `id`, whose resources belong to this project. `project rename` adds them.</source>
        <translation>Frühere Werte von `id`, deren Ressourcen zu diesem Projekt gehören. `project rename` trägt sie ein.</translation>
    </message>
    <message>
        <source>The requests that `remove` records. You can delete one after it has been applied.</source>
        <translation>Die Anforderungen, die `remove` einträgt. Nach dem Anwenden können Sie sie löschen.</translation>
    </message>
    <message>
        <source>Takes the place of `id` in the names of roles, endpoints and states. `project rename` sets it.</source>
        <translation>Ersetzt `id` in den Namen von Rollen, Endpunkten und Zuständen. `project rename` setzt den Wert.</translation>
    </message>
    <message>
        <source>Earlier names. The account and its home are renamed, and keep their files.</source>
        <translation>Frühere Namen. Konto und Home-Verzeichnis werden umbenannt und behalten ihre Dateien.</translation>
    </message>
    <message>
        <source>An existing AMI to boot. Set distribution, or ami_id, or ssm_parameter, or owner and name. Accounts and packages are set up at first boot.</source>
        <translation>Ein vorhandenes AMI zum Starten. Setzen Sie distribution, ami_id, ssm_parameter oder owner und name. Konten und Pakete werden beim ersten Start eingerichtet.</translation>
    </message>
    <message>
        <source>The vendor&apos;s current AMI, in the image&apos;s architecture, or else in that of its instances. gpu is Amazon Linux 2023 with NVIDIA&apos;s driver.</source>
        <translation>Das aktuelle AMI des Anbieters, in der Architektur des Images oder sonst in der seiner Instanzen. gpu ist Amazon Linux 2023 mit dem Treiber von NVIDIA.</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos;: idle_stop must be a time from 10m to 30d, such as 45m or 2h, but is &apos;%2&apos;</source>
        <translation>Instanz „%1“: idle_stop muss eine Dauer von 10m bis 30d sein, etwa 45m oder 2h, ist aber „%2“</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos;: &apos;%2&apos; is not the name of one package. List each name by itself, without a version; use `userdata` for anything else.</source>
        <translation>Instanz „%1“: „%2“ ist nicht der Name eines einzelnen Pakets. Nennen Sie jeden Namen für sich und ohne Version; verwenden Sie für alles andere `userdata`.</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos;: mount_root must be an absolute path, such as /mnt</source>
        <translation>Instanz „%1“: mount_root muss ein absoluter Pfad sein, etwa /mnt</translation>
    </message>
    <message>
        <source>`none` or `false` turns it off.</source>
        <translation>`none` oder `false` schaltet es aus.</translation>
    </message>
    <message>
        <source>`true` and `false` are accepted too.</source>
        <translation>`true` und `false` sind ebenfalls erlaubt.</translation>
    </message>
    <message>
        <source>A storage without a `mount_point` is mounted in this directory, under its name.</source>
        <translation>Ein Speicher ohne `mount_point` wird in diesem Verzeichnis unter seinem Namen eingebunden.</translation>
    </message>
    <message>
        <source>The storage that holds the home directories, so that they survive a replacement.</source>
        <translation>Der Speicher für die Home-Verzeichnisse, damit sie ein Ersetzen überstehen.</translation>
    </message>
    <message>
        <source>The members who get an account, besides the administrators. By default, the whole group.</source>
        <translation>Die Mitglieder, die neben den Administratoren ein Konto erhalten. Standard ist die ganze Gruppe.</translation>
    </message>
    <message>
        <source>Gives it a public address for outbound traffic. No port is opened.</source>
        <translation>Gibt ihr eine öffentliche Adresse für ausgehenden Verkehr. Es wird kein Port geöffnet.</translation>
    </message>
    <message>
        <source>Packages of the distribution to install. None is ever uninstalled.</source>
        <translation>Zu installierende Pakete der Distribution. Keines wird je deinstalliert.</translation>
    </message>
    <message>
        <source>With security, it installs security updates after each start and daily. It never reboots for them.</source>
        <translation>Mit security installiert sie nach jedem Start und täglich Sicherheitsupdates. Sie startet dafür nie neu.</translation>
    </message>
    <message>
        <source>It stops after this long without work, such as 45m or 2h.</source>
        <translation>Sie stoppt nach dieser Zeit ohne Arbeit, etwa 45m oder 2h.</translation>
    </message>
    <message>
        <source>Absolute path on the instance. The instance&apos;s `mount_root` changes the default.</source>
        <translation>Absoluter Pfad auf der Instanz. `mount_root` der Instanz ändert den Standard.</translation>
    </message>
    <message>
        <source>With `defaults: 2`, gives sudo and an account on every instance. Other projects list the `admins` of a group.</source>
        <translation>Gibt mit `defaults: 2` sudo und ein Konto auf jeder Instanz. Andere Projekte nennen die `admins` einer Gruppe.</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos;: &apos;%2&apos; is not a time of day; write hours and minutes, such as &quot;19:00&quot; or 7pm</source>
        <translation>Instanz „%1“: „%2“ ist keine Uhrzeit; schreiben Sie Stunden und Minuten, etwa &quot;19:00&quot; oder 7pm</translation>
    </message>
    <message>
        <source>Instances carry tags with the uids of their accounts, which `iam-policy --member` relies on.</source>
        <translation>Instanzen tragen Tags mit den UIDs ihrer Konten, auf die sich `iam-policy --member` stützt.</translation>
    </message>
    <message>
        <source>a whole number of GiB, such as 20, 20GB or 1.5TB</source>
        <translation>eine ganze Zahl von GiB, etwa 20, 20GB oder 1.5TB</translation>
    </message>
    <message>
        <source>a size that a volume can have, from 1GB to 64TB</source>
        <translation>eine Größe, die ein Volume haben kann, von 1GB bis 64TB</translation>
    </message>
    <message>
        <source>a whole number of GiB, such as %1</source>
        <translation>eine ganze Zahl von GiB, etwa %1</translation>
    </message>
    <message>
        <source>It can have a unit: `20GB` is 20 GiB, and `1.5TB` is 1536 GiB.</source>
        <translation>Eine Einheit ist erlaubt: `20GB` sind 20 GiB, und `1.5TB` sind 1536 GiB.</translation>
    </message>
    <message>
        <source>`[data]` means `[{name: data}]`.</source>
        <translation>`[data]` bedeutet `[{name: data}]`.</translation>
    </message>
    <message>
        <source>`7pm` and `7:30 am` are accepted too.</source>
        <translation>`7pm` und `7:30 am` sind ebenfalls erlaubt.</translation>
    </message>
    <message>
        <source>`Monday`, ranges such as `mon-fri`, `weekdays`, `weekends` and `daily` are accepted too.</source>
        <translation>`Monday`, Bereiche wie `mon-fri`, `weekdays`, `weekends` und `daily` sind ebenfalls erlaubt.</translation>
    </message>
    <message>
        <source>One key needs no brackets.</source>
        <translation>Ein einzelner Schlüssel braucht keine Klammern.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is an availability zone, not a region; write `region: %2` and `availability_zone: %1`</source>
        <translation>„%1“ ist eine Availability Zone, keine Region; schreiben Sie `region: %2` und `availability_zone: %1`</translation>
    </message>
    <message>
        <source>Where the state is stored: in the directory `state`, or in a bucket that `bootstrap` creates and a team can share.</source>
        <translation>Wo der Zustand gespeichert wird: im Verzeichnis `state` oder in einem Bucket, den `bootstrap` erstellt und den ein Team teilen kann.</translation>
    </message>
    <message>
        <source>The bucket of `state: s3`. By default it is named after the project, the account and the region.</source>
        <translation>Der Bucket für `state: s3`. Standardmäßig ist er nach Projekt, Konto und Region benannt.</translation>
    </message>
    <message>
        <source>AWS profile</source>
        <translation>AWS-Profil</translation>
    </message>
    <message>
        <source>Subnet</source>
        <translation>Subnetz</translation>
    </message>
    <message>
        <source>Availability zone</source>
        <translation>Availability Zone</translation>
    </message>
    <message>
        <source>VPC</source>
        <translation>VPC</translation>
    </message>
    <message>
        <source>Subnets</source>
        <translation>Subnetze</translation>
    </message>
    <message>
        <source>More security groups</source>
        <translation>Weitere Security Groups</translation>
    </message>
    <message>
        <source>Default machine type</source>
        <translation>Standard-Maschinentyp</translation>
    </message>
    <message>
        <source>Region</source>
        <translation>Region</translation>
    </message>
    <message>
        <source>Account ID</source>
        <translation>Konto-ID</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>Anmeldung</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Netzwerk</translation>
    </message>
    <message>
        <source>Login method</source>
        <translation>Anmeldeverfahren</translation>
    </message>
    <message>
        <source>Instance profile</source>
        <translation>Instanzprofil</translation>
    </message>
    <message>
        <source>Enabled</source>
        <translation>Eingeschaltet</translation>
    </message>
    <message>
        <source>Keep for</source>
        <translation>Aufbewahren</translation>
    </message>
    <message>
        <source>days</source>
        <translation>Tage</translation>
    </message>
    <message>
        <source>Every</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>Stunden</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Other names</source>
        <translation>Weitere Namen</translation>
    </message>
    <message>
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message>
        <source>Template values</source>
        <translation>Vorlagenwerte</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Program</source>
        <translation>Programm</translation>
    </message>
    <message>
        <source>Is the default</source>
        <translation>Ist der Standard</translation>
    </message>
    <message>
        <source>Runtime</source>
        <translation>Laufzeit</translation>
    </message>
    <message>
        <source>State backend</source>
        <translation>Zustands-Backend</translation>
    </message>
    <message>
        <source>Providers</source>
        <translation>Provider</translation>
    </message>
    <message>
        <source>Protect from deletion</source>
        <translation>Löschschutz</translation>
    </message>
    <message>
        <source>When removed</source>
        <translation>Beim Entfernen</translation>
    </message>
    <message>
        <source>Former names</source>
        <translation>Frühere Namen</translation>
    </message>
    <message>
        <source>Final snapshot</source>
        <translation>Letzter Snapshot</translation>
    </message>
    <message>
        <source>Distribution</source>
        <translation>Distribution</translation>
    </message>
    <message>
        <source>Image builder</source>
        <translation>Image-Builder</translation>
    </message>
    <message>
        <source>Based on</source>
        <translation>Basiert auf</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Runtimes</source>
        <translation>Runtimes</translation>
    </message>
    <message>
        <source>Newer parent images</source>
        <translation>Neuere Eltern-Images</translation>
    </message>
    <message>
        <source>Modifications</source>
        <translation>Veränderungen</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>Architektur</translation>
    </message>
    <message>
        <source>Root volume</source>
        <translation>Root-Volume</translation>
    </message>
    <message>
        <source>Mount directory</source>
        <translation>Mount-Verzeichnis</translation>
    </message>
    <message>
        <source>Home directories</source>
        <translation>Home-Verzeichnisse</translation>
    </message>
    <message>
        <source>Limit to these users</source>
        <translation>Nur diese Benutzer</translation>
    </message>
    <message>
        <source>Internet access</source>
        <translation>Internetzugang</translation>
    </message>
    <message>
        <source>Packages</source>
        <translation>Pakete</translation>
    </message>
    <message>
        <source>Automatic updates</source>
        <translation>Automatische Updates</translation>
    </message>
    <message>
        <source>Stop when idle for</source>
        <translation>Stopp nach Leerlauf von</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Mount point</source>
        <translation>Einhängepunkt</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>Image</translation>
    </message>
    <message>
        <source>Instance builder</source>
        <translation>Instanz-Builder</translation>
    </message>
    <message>
        <source>Machine type</source>
        <translation>Maschinentyp</translation>
    </message>
    <message>
        <source>Attached storages</source>
        <translation>Eingebundene Speicher</translation>
    </message>
    <message>
        <source>Ephemeral</source>
        <translation>Kurzlebig</translation>
    </message>
    <message>
        <source>After a failed check</source>
        <translation>Nach gescheiterter Prüfung</translation>
    </message>
    <message>
        <source>Remove after</source>
        <translation>Entfernen nach</translation>
    </message>
    <message>
        <source>Newer images</source>
        <translation>Neuere Images</translation>
    </message>
    <message>
        <source>Start and stop times</source>
        <translation>Start- und Stoppzeiten</translation>
    </message>
    <message>
        <source>First-boot script</source>
        <translation>Skript für den ersten Start</translation>
    </message>
    <message>
        <source>Login shell</source>
        <translation>Login-Shell</translation>
    </message>
    <message>
        <source>Administrators have sudo</source>
        <translation>Administratoren haben sudo</translation>
    </message>
    <message>
        <source>Group builder</source>
        <translation>Gruppen-Builder</translation>
    </message>
    <message>
        <source>Administers all groups</source>
        <translation>Verwaltet alle Gruppen</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>Administrators</source>
        <translation>Administratoren</translation>
    </message>
    <message>
        <source>Administrators are members</source>
        <translation>Administratoren sind Mitglieder</translation>
    </message>
    <message>
        <source>Group ID</source>
        <translation>Gruppen-ID</translation>
    </message>
    <message>
        <source>Add the project&apos;s administrators</source>
        <translation>Administratoren des Projekts aufnehmen</translation>
    </message>
    <message>
        <source>Unmanaged</source>
        <translation>Nicht verwaltet</translation>
    </message>
    <message>
        <source>IAM role</source>
        <translation>IAM-Rolle</translation>
    </message>
    <message>
        <source>Attributes</source>
        <translation>Attribute</translation>
    </message>
    <message>
        <source>User builder</source>
        <translation>Benutzer-Builder</translation>
    </message>
    <message>
        <source>First name</source>
        <translation>Vorname</translation>
    </message>
    <message>
        <source>Last name</source>
        <translation>Nachname</translation>
    </message>
    <message>
        <source>Email</source>
        <translation>E-Mail</translation>
    </message>
    <message>
        <source>User ID</source>
        <translation>Benutzer-ID</translation>
    </message>
    <message>
        <source>SSH public keys</source>
        <translation>Öffentliche SSH-Schlüssel</translation>
    </message>
    <message>
        <source>Administrator (sudo)</source>
        <translation>Administrator (sudo)</translation>
    </message>
    <message>
        <source>Service account</source>
        <translation>Dienstkonto</translation>
    </message>
    <message>
        <source>Has an account</source>
        <translation>Hat ein Konto</translation>
    </message>
    <message>
        <source>Managed here</source>
        <translation>Hier verwaltet</translation>
    </message>
    <message>
        <source>Start at</source>
        <translation>Start um</translation>
    </message>
    <message>
        <source>Stop at</source>
        <translation>Stopp um</translation>
    </message>
    <message>
        <source>Days</source>
        <translation>Tage</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Zeitzone</translation>
    </message>
    <message>
        <source>Version of the defaults</source>
        <translation>Version der Standardwerte</translation>
    </message>
    <message>
        <source>Where the state is kept</source>
        <translation>Ort des Zustands</translation>
    </message>
    <message>
        <source>State bucket</source>
        <translation>Zustands-Bucket</translation>
    </message>
    <message>
        <source>Module inputs</source>
        <translation>Moduleingaben</translation>
    </message>
    <message>
        <source>Encrypted</source>
        <translation>Verschlüsselt</translation>
    </message>
    <message>
        <source>Volume type</source>
        <translation>Volume-Typ</translation>
    </message>
    <message>
        <source>Performance mode</source>
        <translation>Leistungsmodus</translation>
    </message>
    <message>
        <source>Delete objects with the bucket</source>
        <translation>Objekte mit dem Bucket löschen</translation>
    </message>
    <message>
        <source>Default size</source>
        <translation>Standardgröße</translation>
    </message>
    <message>
        <source>Default bucket</source>
        <translation>Standard-Bucket</translation>
    </message>
    <message>
        <source>Groups</source>
        <translation>Gruppen</translation>
    </message>
    <message>
        <source>Readable by all groups</source>
        <translation>Für alle Gruppen lesbar</translation>
    </message>
    <message>
        <source>Folder permissions</source>
        <translation>Ordnerrechte</translation>
    </message>
    <message>
        <source>Desired state</source>
        <translation>Sollzustand</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Operations</source>
        <translation>Aktionen</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>Durchsatz</translation>
    </message>
    <message>
        <source>Restore from snapshot</source>
        <translation>Aus Snapshot herstellen</translation>
    </message>
    <message>
        <source>Automatic backups</source>
        <translation>Automatische Sicherungen</translation>
    </message>
    <message>
        <source>Bucket name</source>
        <translation>Bucket-Name</translation>
    </message>
    <message>
        <source>Lifecycle rules</source>
        <translation>Lifecycle-Regeln</translation>
    </message>
    <message>
        <source>Mount targets</source>
        <translation>Mount-Ziele</translation>
    </message>
    <message>
        <source>Mount policy</source>
        <translation>Mount-Richtlinie</translation>
    </message>
    <message>
        <source>Lets OpenTofu decrypt the encrypted values of instances during the plan, so that the working copy has no plaintext.</source>
        <translation>OpenTofu entschlüsselt die verschlüsselten Werte der Instanzen beim Planen, sodass die Arbeitskopie keinen Klartext enthält.</translation>
    </message>
    <message>
        <source>Absolute paths that must be mount points.</source>
        <translation>Absolute Pfade, die Einhängepunkte sein müssen.</translation>
    </message>
    <message>
        <source>What happens to an ephemeral instance that fails its check. Defaults to the runtime&apos;s setting, or keep.</source>
        <translation>Was mit einer kurzlebigen Instanz geschieht, deren Prüfung fehlschlägt. Standard ist die Einstellung der Laufzeit, sonst keep.</translation>
    </message>
    <message>
        <source>A disabled user gets no account. Live updates also revoke it on running instances.</source>
        <translation>Ein deaktivierter Benutzer erhält kein Konto. Live-Aktualisierungen entziehen es auch auf laufenden Instanzen.</translation>
    </message>
    <message>
        <source>EBS only. If the storage has the volume with this ID, an apply takes a snapshot of it and replaces it by one from `snapshot_id`.</source>
        <translation>Nur EBS. Hat der Speicher das Volume mit dieser ID, wird es beim Anwenden in einem Snapshot gesichert und durch eines aus `snapshot_id` ersetzt.</translation>
    </message>
    <message>
        <source>Volume to replace</source>
        <translation>Zu ersetzendes Volume</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a bucket or a directory in one; write s3://BUCKET or s3://BUCKET/PREFIX, without wildcards</source>
        <translation>„%1“ ist weder ein Bucket noch ein Verzeichnis darin; schreiben Sie s3://BUCKET oder s3://BUCKET/PREFIX ohne Platzhalter</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not the ARN of an IAM policy, such as arn:aws:iam::123456789012:policy/lab</source>
        <translation>„%1“ ist nicht der ARN einer IAM-Richtlinie wie arn:aws:iam::123456789012:policy/lab</translation>
    </message>
    <message>
        <source>access</source>
        <translation>Zugriff</translation>
    </message>
    <message>
        <source>Buckets or directories to read, as s3://BUCKET/PREFIX.</source>
        <translation>Buckets oder Verzeichnisse zum Lesen, als s3://BUCKET/PREFIX.</translation>
    </message>
    <message>
        <source>Read from</source>
        <translation>Lesen aus</translation>
    </message>
    <message>
        <source>Buckets or directories in which to read, write and delete.</source>
        <translation>Buckets oder Verzeichnisse zum Lesen, Schreiben und Löschen.</translation>
    </message>
    <message>
        <source>Write to</source>
        <translation>Schreiben nach</translation>
    </message>
    <message>
        <source>ARNs of IAM policies to attach to the role.</source>
        <translation>ARNs der IAM-Richtlinien, die an die Rolle angehängt werden.</translation>
    </message>
    <message>
        <source>IAM policies</source>
        <translation>IAM-Richtlinien</translation>
    </message>
    <message>
        <source>Existing buckets and services that every user of the instances can use. `bootstrap` grants it.</source>
        <translation>Vorhandene Buckets und Dienste, die jeder Benutzer der Instanzen verwenden kann. `bootstrap` gewährt den Zugriff.</translation>
    </message>
    <message>
        <source>Access to existing data</source>
        <translation>Zugriff auf vorhandene Daten</translation>
    </message>
    <message>
        <source>Tags for everything that the project creates, sent with the request that creates it.</source>
        <translation>Tags für alles, was das Projekt erstellt. Sie werden schon beim Erstellen mitgesendet.</translation>
    </message>
    <message>
        <source>Tags on everything</source>
        <translation>Tags für alles</translation>
    </message>
    <message>
        <source>Ignored tags</source>
        <translation>Ignorierte Tags</translation>
    </message>
    <message>
        <source>ARN of the policy that limits every role that `bootstrap` creates.</source>
        <translation>ARN der Richtlinie, die jede von `bootstrap` erstellte Rolle begrenzt.</translation>
    </message>
    <message>
        <source>Permissions boundary</source>
        <translation>Berechtigungsgrenze</translation>
    </message>
    <message>
        <source>With `subnet_id: default`, lets instances and volumes have their own `availability_zone`.</source>
        <translation>Erlaubt Instanzen und Volumes mit `subnet_id: default` eine eigene `availability_zone`.</translation>
    </message>
    <message>
        <source>A zone for each instance</source>
        <translation>Eine Zone je Instanz</translation>
    </message>
    <message>
        <source>storage &apos;%1&apos;: every_hours must be 1, 2, 3, 4, 6, 8, 12, 24 or 168, but is %2</source>
        <translation>Speicher „%1“: every_hours muss 1, 2, 3, 4, 6, 8, 12, 24 oder 168 sein, ist aber %2</translation>
    </message>
    <message>
        <source>EBS only. Hours between snapshots: 1, 2, 3, 4, 6, 8, 12, 24, or 168 for every Sunday.</source>
        <translation>Nur EBS. Stunden zwischen Snapshots: 1, 2, 3, 4, 6, 8, 12, 24 oder 168 für jeden Sonntag.</translation>
    </message>
    <message>
        <source>Tags of baked images and of their build instances.</source>
        <translation>Tags der gebauten Images und ihrer Build-Instanzen.</translation>
    </message>
    <message>
        <source>Installs Docker, and lets every user of the instance use it. That is as good as root access.</source>
        <translation>Installiert Docker und lässt es jeden Benutzer der Instanz verwenden. Das kommt Root-Zugriff gleich.</translation>
    </message>
    <message>
        <source>Docker (root access)</source>
        <translation>Docker (Root-Zugriff)</translation>
    </message>
    <message>
        <source>In csis.yaml or with `instance_zones`, it chooses the default subnet. Otherwise it is only validated. To change it, use `move`.</source>
        <translation>In csis.yaml oder mit `instance_zones` wählt sie das Standardsubnetz. Sonst wird sie nur validiert. Verwenden Sie `move`, um sie zu ändern.</translation>
    </message>
    <message>
        <source>Login shell, such as zsh or /bin/zsh. List it under the `packages` of the instances.</source>
        <translation>Login-Shell wie zsh oder /bin/zsh. Nennen Sie sie unter `packages` der Instanzen.</translation>
    </message>
    <message>
        <source>Monthly budget</source>
        <translation>Monatsbudget</translation>
    </message>
    <message>
        <source>Who gets mail when the whole account has spent 50, 80, 100 and 150% of `monthly_budget`. `bootstrap` sets that up.</source>
        <translation>Wer eine E-Mail erhält, wenn das ganze Konto 50, 80, 100 und 150% von `monthly_budget` ausgegeben hat. `bootstrap` richtet das ein.</translation>
    </message>
    <message>
        <source>Mail about the budget to</source>
        <translation>E-Mail zum Budget an</translation>
    </message>
    <message>
        <source>true, false, daily, hourly, weekly or a mapping such as {every_hours: 6}</source>
        <translation>true, false, daily, hourly, weekly oder ein Mapping wie {every_hours: 6}</translation>
    </message>
    <message>
        <source>Instead of a mapping, write `true` or `daily`, `false`, or `hourly` or `weekly` (EBS only).</source>
        <translation>Schreiben Sie statt eines Mappings `true` oder `daily`, `false` oder `hourly` oder `weekly` (nur EBS).</translation>
    </message>
    <message>
        <source>The VPC of `subnet_id`. By default it is looked up.</source>
        <translation>Die VPC von `subnet_id`. Standardmäßig wird sie ermittelt.</translation>
    </message>
    <message>
        <source>The name of an existing instance profile, in place of the one from `bootstrap`.</source>
        <translation>Der Name eines vorhandenen Instanzprofils anstelle des Profils von `bootstrap`.</translation>
    </message>
    <message>
        <source>Existing security groups to attach to every instance, besides the project&apos;s own.</source>
        <translation>Vorhandene Sicherheitsgruppen, die jede Instanz neben der des Projekts erhält.</translation>
    </message>
    <message>
        <source>Budget</source>
        <translation>Budget</translation>
    </message>
    <message>
        <source>EFS only. Bursting slows down under steady load, and elastic is billed by the data moved. By default it is bursting, or elastic with `archive_days`.</source>
        <translation>Nur EFS. Bursting wird unter Dauerlast langsamer, und Elastic wird nach übertragenen Daten abgerechnet. Der Standard ist Bursting, mit `archive_days` Elastic.</translation>
    </message>
    <message>
        <source>Throughput mode</source>
        <translation>Durchsatzmodus</translation>
    </message>
    <message>
        <source>the name of a storage (with `defaults: 2`, omit it to get a home volume)</source>
        <translation>der Name eines Speichers (mit `defaults: 2` weglassen, um ein Home-Volume zu erhalten)</translation>
    </message>
    <message>
        <source>Names with commas between them need no brackets.</source>
        <translation>Durch Kommas getrennte Namen brauchen keine Klammern.</translation>
    </message>
    <message>
        <source>The EC2 instance type. With separate files, the runtime sets the default.</source>
        <translation>Der EC2-Instanztyp. Bei getrennten Dateien legt die Runtime den Standardwert fest.</translation>
    </message>
    <message>
        <source>Several entries are named &apos;%1&apos;. Write one of these instead: %2</source>
        <translation>Mehrere Einträge heißen &apos;%1&apos;. Schreiben Sie stattdessen eines davon: %2</translation>
    </message>
    <message>
        <source>The user ID on every instance, at least 1024. csis.yaml derives it from the name. With separate files, a posix user needs one.</source>
        <translation>Die Benutzer-ID auf jeder Instanz, mindestens 1024. csis.yaml leitet sie aus dem Namen ab. Bei getrennten Dateien braucht ein posix-Benutzer eine.</translation>
    </message>
    <message>
        <source>The project&apos;s name, which its tags and roles contain.</source>
        <translation>Der Name des Projekts, den seine Tags und Rollen enthalten.</translation>
    </message>
    <message>
        <source>Case does not matter.</source>
        <translation>Groß- und Kleinschreibung spielt keine Rolle.</translation>
    </message>
    <message>
        <source>You can write it with dashes, as the AWS console does.</source>
        <translation>Sie können sie wie in der AWS-Konsole mit Bindestrichen schreiben.</translation>
    </message>
    <message>
        <source>csis.yaml: `defaults` is missing. In a new project, add `defaults: %1`; in a deployed one, restore the number that it had.</source>
        <translation>csis.yaml: `defaults` fehlt. Ergänzen Sie in einem neuen Projekt `defaults: %1`; stellen Sie in einem bereitgestellten die bisherige Zahl wieder her.</translation>
    </message>
    <message>
        <source>The kind of storage. With separate files, this names a storage builder.</source>
        <translation>Die Art des Speichers. Bei getrennten Dateien nennt dies einen Speicher-Builder.</translation>
    </message>
    <message>
        <source>The zone of a volume. With separate files, the runtime sets the default.</source>
        <translation>Die Zone eines Volumes. Bei getrennten Dateien legt die Runtime den Standardwert fest.</translation>
    </message>
    <message>
        <source>EBS only. The size in GiB, which can grow but not shrink. With separate files, the builder sets the default.</source>
        <translation>Nur EBS. Die Größe in GiB, die wachsen, aber nicht schrumpfen kann. Bei getrennten Dateien legt der Builder den Standardwert fest.</translation>
    </message>
    <message>
        <source>EBS only. The volume type. With separate files, the builder sets the default.</source>
        <translation>Nur EBS. Der Volume-Typ. Bei getrennten Dateien legt der Builder den Standardwert fest.</translation>
    </message>
    <message>
        <source>EBS and EFS. Encrypts the data at rest, and cannot be changed later. With separate files, the builder sets the default.</source>
        <translation>EBS und EFS. Verschlüsselt die gespeicherten Daten und lässt sich später nicht ändern. Bei getrennten Dateien legt der Builder den Standardwert fest.</translation>
    </message>
    <message>
        <source>S3 only. The bucket&apos;s name. With separate files, it defaults to the builder&apos;s, or else to the storage&apos;s name.</source>
        <translation>Nur S3. Der Name des Buckets. Bei getrennten Dateien gilt sonst der des Builders oder der Name des Speichers.</translation>
    </message>
    <message>
        <source>EFS only. Whether to create mount targets. With separate files, the default is existing with config.file_system_id, otherwise create. With attached, one is created in the instances&apos; subnet, and only the instances that attach the storage can reach it.</source>
        <translation>Nur EFS. Ob Mount-Ziele erstellt werden. Bei getrennten Dateien ist der Standardwert existing, wenn config.file_system_id gesetzt ist, sonst create. Mit attached wird eines im Subnetz der Instanzen erstellt, und nur Instanzen, die den Speicher einbinden, erreichen es.</translation>
    </message>
    <message>
        <source>set it on the instance, as in `storages: [{name: NAME, mount_point: PATH}]`</source>
        <translation>setzen Sie es an der Instanz, wie in `storages: [{name: NAME, mount_point: PATH}]`</translation>
    </message>
</context>
<context>
    <name>csis::net</name>
    <message>
        <source>the request to %1 cannot be made: %2</source>
        <translation>die Anfrage an %1 kann nicht gestellt werden: %2</translation>
    </message>
    <message>
        <source>a token or header contains a line break</source>
        <translation>ein Token oder Header enthält einen Zeilenumbruch</translation>
    </message>
    <message>
        <source>the response from %1 is too large</source>
        <translation>die Antwort von %1 ist zu groß</translation>
    </message>
    <message>
        <source>cannot save the response from %1: %2</source>
        <translation>die Antwort von %1 kann nicht gespeichert werden: %2</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>abgebrochen</translation>
    </message>
    <message>
        <source>%1 did not answer in time</source>
        <translation>%1 hat nicht rechtzeitig geantwortet</translation>
    </message>
    <message>
        <source>%1 closed the connection before the response was complete</source>
        <translation>%1 hat die Verbindung vor dem Ende der Antwort geschlossen</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>%1 ist nicht erreichbar: %2</translation>
    </message>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>%1 kann nicht gelesen werden: %2</translation>
    </message>
</context>
<context>
    <name>csis::operations</name>
    <message>
        <source>build &apos;%1&apos; is released; release another build of &apos;%2&apos; first</source>
        <translation>Build „%1“ ist freigegeben; zuerst einen anderen Build von „%2“ freigeben</translation>
    </message>
    <message>
        <source>its pin (%1)</source>
        <translation>seine Festlegung (%1)</translation>
    </message>
    <message>
        <source>its launch parameters</source>
        <translation>seine Startparameter</translation>
    </message>
    <message>
        <source>forget: instance &apos;%1&apos;: dropped %2</source>
        <translation>forget: Instanz &apos;%1&apos;: vergessen: %2</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is a stock or shared image, which this project does not own</source>
        <translation>„%1“ ist ein fertiges oder geteiltes Image, das nicht diesem Projekt gehört</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos; is no longer recorded as launched</source>
        <translation>Instanz „%1“ ist nicht mehr als gestartet erfasst</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos; was last verified on build %2, but now runs %3; verify it again</source>
        <translation>Instanz „%1“ wurde zuletzt mit Build %2 überprüft, läuft jetzt aber mit %3; überprüfen Sie sie erneut</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos; was launched after its last verification; verify it again</source>
        <translation>Instanz „%1“ wurde nach ihrer letzten Überprüfung gestartet; überprüfen Sie sie erneut</translation>
    </message>
    <message>
        <source>the buckets %1 and %2</source>
        <translation>die Buckets %1 und %2</translation>
    </message>
    <message>
        <source>VPC endpoints for SSM and S3, unless the subnet has a route to them; they carry the SSM traffic of the whole VPC while they exist</source>
        <translation>VPC-Endpunkte für SSM und S3, sofern das Subnetz keine Route dorthin hat; solange sie bestehen, läuft der SSM-Verkehr der ganzen VPC über sie</translation>
    </message>
    <message>
        <source>it is not the progress file of a self-test</source>
        <translation>es ist nicht die Fortschrittsdatei eines Selbsttests</translation>
    </message>
    <message>
        <source>its `%1` is %2, but storage &apos;%3&apos; would have %4</source>
        <translation>sein `%1` ist %2, der Speicher „%3“ hätte aber %4</translation>
    </message>
    <message>
        <source>%1 cannot be imported without replacing it: %2. Change the configuration, and import it again.</source>
        <translation>%1 lässt sich nicht importieren, ohne es zu ersetzen: %2. Ändern Sie die Konfiguration, und importieren Sie erneut.</translation>
    </message>
    <message>
        <source>build &apos;%1&apos; is kept, because %2</source>
        <translation>Build &apos;%1&apos; bleibt erhalten, Grund: %2</translation>
    </message>
    <message>
        <source>image &apos;%1&apos; is pinned to it</source>
        <translation>Image &apos;%1&apos; ist darauf fixiert</translation>
    </message>
    <message>
        <source>it is shared with other accounts</source>
        <translation>er ist für andere Konten freigegeben</translation>
    </message>
    <message>
        <source>%1, which this checkout does not record, was baked from it</source>
        <translation>%1, das in diesem Checkout nicht verzeichnet ist, wurde daraus gebacken</translation>
    </message>
    <message>
        <source>it has the tag %1=%2</source>
        <translation>er hat das Tag %1=%2</translation>
    </message>
    <message>
        <source>instance %1 was launched from it</source>
        <translation>Instanz %1 wurde daraus gestartet</translation>
    </message>
    <message>
        <source>the backend of %1 records it for instance &apos;%2&apos;</source>
        <translation>das Backend von %1 verzeichnet ihn für Instanz &apos;%2&apos;</translation>
    </message>
    <message>
        <source>it is also a build of &apos;%1&apos;</source>
        <translation>er ist auch ein Build von &apos;%1&apos;</translation>
    </message>
    <message>
        <source>image &apos;%1&apos; is not released on %2 (%3)</source>
        <translation>Image &apos;%1&apos; wird auf %2 nicht freigegeben (%3)</translation>
    </message>
    <message>
        <source>launch template %1 names it</source>
        <translation>die Startvorlage %1 nennt es</translation>
    </message>
    <message>
        <source>it belongs to project %1; if that was this project&apos;s name, add it to `former_ids`</source>
        <translation>es gehört zum Projekt %1; wenn dieses Projekt früher so hieß, tragen Sie den Namen in `former_ids` ein</translation>
    </message>
    <message>
        <source>a %1 instance with Amazon Linux and a schedule, without a public address</source>
        <translation>eine %1-Instanz mit Amazon Linux und einem Zeitplan, ohne öffentliche Adresse</translation>
    </message>
    <message>
        <source>a 2 GiB EBS volume with a backup policy and a snapshot, and an EFS file system with one mount target</source>
        <translation>ein EBS-Volume von 2 GiB mit einer Backup-Richtlinie und einem Snapshot sowie ein EFS-Dateisystem mit einem Mount-Ziel</translation>
    </message>
    <message>
        <source>the roles %1, an instance profile, and security groups</source>
        <translation>die Rollen %1, ein Instanzprofil und Sicherheitsgruppen</translation>
    </message>
    <message>
        <source>a %1 instance with Ubuntu, outbound internet access and a 1 GiB volume for the homes</source>
        <translation>eine %1-Instanz mit Ubuntu, ausgehendem Internetzugang und einem Volume von 1 GiB für die Home-Verzeichnisse</translation>
    </message>
    <message>
        <source>The status command printed no result.</source>
        <translation>Der Statusbefehl hat kein Ergebnis ausgegeben.</translation>
    </message>
    <message>
        <source>This apply removes the tag %1, which the project does not declare, from %2. To keep it, add it to `ignore_tags`.</source>
        <translation>Das Anwenden entfernt das Tag %1, das das Projekt nicht deklariert, von %2. Fügen Sie es zu `ignore_tags` hinzu, um es zu behalten.</translation>
    </message>
    <message>
        <source>image &apos;%2&apos; is pinned to build &apos;%1&apos;; run `%3` first</source>
        <translation>Image &apos;%2&apos; ist auf Build &apos;%1&apos; fixiert; führen Sie zuerst `%3` aus</translation>
    </message>
</context>
<context>
    <name>csis::operations::DriftText</name>
    <message>
        <source>Drift of %1 %2: %3</source>
        <translation>Abweichung bei %1 %2: %3</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; was not found in this account and region.</source>
        <translation>Die Instanz „%1“ wurde in diesem Konto und dieser Region nicht gefunden.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; was not found in this account and region.</source>
        <translation>Der Speicher „%1“ wurde in diesem Konto und dieser Region nicht gefunden.</translation>
    </message>
    <message>
        <source>Not checked for drift: %1</source>
        <translation>Nicht auf Abweichungen geprüft: %1</translation>
    </message>
    <message>
        <source>The check found no drift.</source>
        <translation>Die Prüfung hat keine Abweichung gefunden.</translation>
    </message>
    <message>
        <source>Note: %1</source>
        <translation>Hinweis: %1</translation>
    </message>
    <message>
        <source>Only a plan compares %1.</source>
        <translation>Nur ein Plan vergleicht: %1.</translation>
    </message>
    <message>
        <source>Only a review compares the rest, such as security groups, schedules, policies and encrypted values.</source>
        <translation>Den Rest vergleicht erst ein Plan, etwa Sicherheitsgruppen, Zeitpläne, Richtlinien und verschlüsselte Werte.</translation>
    </message>
    <message>
        <source>%1 is &apos;%2&apos; in AWS, but &apos;%3&apos; was applied</source>
        <translation>%1 ist in AWS &apos;%2&apos;, angewendet wurde aber &apos;%3&apos;</translation>
    </message>
    <message>
        <source>tag %1 was removed</source>
        <translation>das Tag %1 wurde entfernt</translation>
    </message>
    <message>
        <source>tag %1 was added; the next apply removes it unless it is in the runtime&apos;s `ignore_tags`</source>
        <translation>das Tag %1 wurde hinzugefügt; das nächste Anwenden entfernt es, wenn es nicht in `ignore_tags` steht</translation>
    </message>
</context>
<context>
    <name>csis::operations::EffectResolver</name>
    <message>
        <source>Check that no instance uses %1</source>
        <translation>Prüfen, dass keine Instanz %1 verwendet</translation>
    </message>
    <message>
        <source>Stop instance %1 (%2) before its volumes are detached</source>
        <translation>Instanz %1 (%2) vor dem Trennen ihrer Volumes stoppen</translation>
    </message>
    <message>
        <source>Unmount %1 on instance %2 (%3), ending the processes that use it</source>
        <translation>%1 auf Instanz %2 (%3) aushängen und die darauf zugreifenden Prozesse beenden</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; cannot be archived: its volume no longer exists, and no snapshot of it is recorded. Check the account and the region.</source>
        <translation>Speicher „%1“ lässt sich nicht archivieren: Sein Volume existiert nicht mehr, und es ist kein Snapshot erfasst. Prüfen Sie Konto und Region.</translation>
    </message>
    <message>
        <source>Archive %1 (%2) as a new snapshot</source>
        <translation>%1 (%2) als neuen Snapshot archivieren</translation>
    </message>
    <message>
        <source>Take a final snapshot of %1 (%2)</source>
        <translation>Abschließenden Snapshot von %1 (%2) erstellen</translation>
    </message>
    <message>
        <source>%1, replacing %2 from an unfinished run</source>
        <translation>%1; ersetzt %2 aus einem unvollendeten Lauf</translation>
    </message>
    <message>
        <source>The plan deletes the bucket that storage &apos;%1&apos; declares. If this is a rename, add `moved_from: [%2]` to &apos;%1&apos;.</source>
        <translation>Der Plan löscht den Bucket, den Speicher „%1“ deklariert. Bei einer Umbenennung ergänzen Sie `moved_from: [%2]` in „%1“.</translation>
    </message>
    <message>
        <source>Delete every object and version in bucket %1</source>
        <translation>Alle Objekte und Versionen in Bucket %1 löschen</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; would not be restored from its archive %2. Make sure that no other snapshot has the Name tag %3.</source>
        <translation>Speicher „%1“ würde nicht aus seinem Archiv %2 wiederhergestellt. Stellen Sie sicher, dass kein anderer Snapshot das Name-Tag %3 hat.</translation>
    </message>
    <message>
        <source>Delete snapshot %1 after %2 has been restored from it</source>
        <translation>Snapshot %1 löschen, nachdem %2 daraus wiederhergestellt wurde</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is declared again, so its archive is kept. Generate the runner script again.</source>
        <translation>Speicher „%1“ ist wieder deklariert, daher bleibt sein Archiv erhalten. Erzeugen Sie das Runner-Skript neu.</translation>
    </message>
    <message>
        <source>Delete snapshot %1, the only copy of %2</source>
        <translation>Snapshot %1 löschen, die einzige Kopie von %2</translation>
    </message>
    <message>
        <source>Cannot check AMI %1 before replacing instance &apos;%2&apos;: %3</source>
        <translation>AMI %1 kann vor dem Ersetzen der Instanz &apos;%2&apos; nicht geprüft werden: %3</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; has no EBS root volume to take a snapshot of. To go on without one, first apply its entry with `final_snapshot: false`.</source>
        <translation>Die Instanz „%1“ hat kein EBS-Root-Volume für einen Snapshot. Um ohne Snapshot fortzufahren, wenden Sie zuerst ihren Eintrag mit `final_snapshot: false` an.</translation>
    </message>
    <message>
        <source>Take a final snapshot of the root volume of %1 (%2)</source>
        <translation>Letzten Snapshot des Root-Volumes von %1 (%2) erstellen</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is %2, so this plan cannot change its type. Apply again.</source>
        <translation>Instanz „%1“ ist %2, daher kann dieser Plan ihren Typ nicht ändern. Wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>Change the type of instance %1 (%2) from %3 to %4. It stays stopped.</source>
        <translation>Typ der Instanz %1 (%2) von %3 in %4 ändern. Sie bleibt gestoppt.</translation>
    </message>
    <message>
        <source>Give instance %1 (%2) a public address</source>
        <translation>Instanz %1 (%2) eine öffentliche Adresse geben</translation>
    </message>
    <message>
        <source>Release the public address of instance %1 (%2), ending its connections to the internet</source>
        <translation>Öffentliche Adresse der Instanz %1 (%2) freigeben; das beendet ihre Verbindungen ins Internet</translation>
    </message>
    <message>
        <source>Take %1 from instance %2 (%3), which stays stopped</source>
        <translation>%1 von der Instanz %2 (%3) trennen, die gestoppt bleibt</translation>
    </message>
    <message>
        <source>Detach %1 (%2) from %3 before it is attached to %4</source>
        <translation>%1 (%2) von %3 trennen, bevor es an %4 angeschlossen wird</translation>
    </message>
    <message>
        <source>Unmount and detach %1 (%2) on %3, ending the processes that use it</source>
        <translation>%1 (%2) auf %3 aushängen und trennen; die Prozesse, die es verwenden, werden beendet</translation>
    </message>
    <message>
        <source>Detach %1 (%2) from the stopped instance %3, to move it to %4. The root volume does not move, and that zone may have no capacity either.</source>
        <translation>%1 (%2) von der gestoppten Instanz %3 trennen, um es nach %4 zu verschieben. Das Root-Volume zieht nicht mit um, und auch dieser Zone kann Kapazität fehlen.</translation>
    </message>
    <message>
        <source>The plan replaces %1, but not as storage &apos;%2&apos; requests. Run `%3`, and then `%4` again.</source>
        <translation>Der Plan ersetzt %1, aber nicht so, wie der Speicher „%2“ es verlangt. Führen Sie `%3` und dann erneut `%4` aus.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is not replaced, because snapshot %2 does not exist. Choose one from `%3`.</source>
        <translation>Der Speicher „%1“ wird nicht ersetzt, weil der Snapshot %2 nicht existiert. Wählen Sie einen aus `%3`.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is not replaced, because AMI %2 is not available and no new instance could be launched. Give its image an available AMI, then run `%3`.</source>
        <translation>Instanz &apos;%1&apos; wird nicht ersetzt, weil AMI %2 nicht verfügbar ist und keine neue Instanz starten könnte. Geben Sie ihrem Image ein verfügbares AMI und führen Sie dann `%3` aus.</translation>
    </message>
</context>
<context>
    <name>csis::operations::LiveUpdate</name>
    <message>
        <source>its launch script has not started</source>
        <translation>ihr Startskript hat noch nicht begonnen</translation>
    </message>
    <message>
        <source>its first boot has not finished</source>
        <translation>ihr erster Start ist noch nicht abgeschlossen</translation>
    </message>
    <message>
        <source>its userdata is running</source>
        <translation>ihr userdata läuft</translation>
    </message>
    <message>
        <source>it cannot fetch its declaration at boot; its role needs ssm:GetParameter (%1)</source>
        <translation>sie kann ihre Deklaration beim Start nicht abrufen; ihre Rolle braucht ssm:GetParameter (%1)</translation>
    </message>
    <message>
        <source>meta-state has no ID for storage %1; apply it first</source>
        <translation>der Meta-Zustand hat keine ID für den Speicher %1; wenden Sie ihn zuerst an</translation>
    </message>
    <message>
        <source>it has other accounts than the declared ones, from a newer declaration or because it cannot fetch this one</source>
        <translation>sie hat andere Konten als die deklarierten, aus einer neueren Deklaration oder weil sie diese nicht abrufen kann</translation>
    </message>
    <message>
        <source>the file system of %1 is not grown with its volume; that needs XFS or ext4, no LVM, and growpart for a partition</source>
        <translation>das Dateisystem von %1 wächst nicht mit seinem Volume; dazu braucht es XFS oder ext4, kein LVM und für eine Partition growpart</translation>
    </message>
    <message>
        <source>the volume of %1 does not have its new size yet</source>
        <translation>das Volume von %1 hat seine neue Größe noch nicht</translation>
    </message>
    <message>
        <source>the entry `%1` is not in effect</source>
        <translation>der Eintrag `%1` ist nicht wirksam</translation>
    </message>
</context>
<context>
    <name>csis::operations::PlanChecks</name>
    <message>
        <source>DUPLICATE: %1 already has the tags of %2 &apos;%3&apos; but is in no state, probably after an interrupted apply. %4 If it belongs to something else, pass --allow-change %5=duplicate.</source>
        <translation>DUPLICATE: %1 hat bereits die Tags von %2 &apos;%3&apos;, steht aber in keinem Zustand, vermutlich nach einem unterbrochenen Apply. %4 Wenn sie zu etwas anderem gehört, geben Sie --allow-change %5=duplicate an.</translation>
    </message>
    <message>
        <source>CHECKOUT BEHIND: the tags of %1 have the policy %2, which this checkout has not seen and the plan ignores. Pull the latest commit, or pass --allow-change %1=overwrite.</source>
        <translation>CHECKOUT BEHIND: Die Tags von %1 enthalten die Richtlinie %2, die dieser Checkout nicht kennt und der Plan missachtet. Holen Sie den neuesten Commit oder geben Sie --allow-change %1=overwrite an.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is still mounted on %2, but the instances can change only after builder &apos;%3&apos; has applied %4. Keep the entry of &apos;%1&apos; active for one apply, without mounting it, and then remove or archive it.</source>
        <translation>Speicher &apos;%1&apos; ist noch auf %2 eingehängt, aber die Instanzen können sich erst ändern, wenn Builder &apos;%3&apos; %4 angewendet hat. Lassen Sie den Eintrag von &apos;%1&apos; für ein Anwenden aktiv, ohne ihn einzuhängen, und entfernen oder archivieren Sie ihn danach.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is still mounted on %2. Apply instance-image first, or in the same run.</source>
        <translation>Speicher „%1“ ist noch auf %2 eingehängt. Wenden Sie instance-image vorher oder im selben Lauf an.</translation>
    </message>
    <message>
        <source>The plan deletes %1, which meta-state does not record for %2. Pull the latest commit. To delete it, run `%3`.</source>
        <translation>Der Plan löscht %1, was der Meta-Zustand nicht für %2 verzeichnet. Holen Sie den neuesten Commit. Zum Löschen führen Sie `%3` aus.</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>The volume of storage &apos;%1&apos; existed already, but this plan lets an instance format it. Meta-state now has the volume, so apply again.</source>
        <translation>Das Volume des Speichers „%1“ existierte bereits, aber dieser Plan erlaubt einer Instanz, es zu formatieren. Der Meta-Zustand enthält das Volume jetzt; wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; has just stopped, and this plan would start it to change its type from %2. Apply again, and it stays stopped.</source>
        <translation>Instanz „%1“ wurde soeben gestoppt, und dieser Plan würde sie starten, um ihren Typ %2 zu ändern. Wenden Sie erneut an, dann bleibt sie gestoppt.</translation>
    </message>
    <message>
        <source>To keep it, run again with --adopt %1. To terminate it and launch another, use --discard %1.</source>
        <translation>Um sie zu behalten, starten Sie erneut mit --adopt %1. Um sie zu beenden und eine neue zu starten, verwenden Sie --discard %1.</translation>
    </message>
    <message>
        <source>Keep %1</source>
        <translation>%1 behalten</translation>
    </message>
    <message>
        <source>Replace %1</source>
        <translation>%1 ersetzen</translation>
    </message>
    <message>
        <source>The plan gives back %1, which was revoked after the last apply.</source>
        <translation>Der Plan gibt zurück, was nach dem letzten Anwenden entzogen wurde: %1.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is still mounted on %2. Apply builder &apos;%3&apos; in the same run.</source>
        <translation>Der Speicher „%1“ ist noch auf %2 eingehängt. Wenden Sie den Builder „%3“ im selben Lauf an.</translation>
    </message>
    <message>
        <source>To replace it after a snapshot, run again with --discard %1. If it holds data, run `%2` to keep it.</source>
        <translation>Um es nach einem Snapshot zu ersetzen, starten Sie erneut mit --discard %1. Enthält es Daten, behalten Sie es mit `%2`.</translation>
    </message>
    <message>
        <source>Run `%1` to keep it.</source>
        <translation>Führen Sie `%1` aus, um es zu behalten.</translation>
    </message>
    <message>
        <source>The homes of instance &apos;%1&apos; are not on &apos;%2&apos; yet, so the replacement would lose them. Run `%5` and apply first. To go on without them, pass --allow-change %3=%4.</source>
        <translation>Die Home-Verzeichnisse der Instanz „%1“ liegen noch nicht auf „%2“ und gingen beim Ersetzen verloren. Führen Sie `%5` aus und wenden Sie zuerst an. Um ohne sie fortzufahren, übergeben Sie --allow-change %3=%4.</translation>
    </message>
    <message>
        <source>warning: the backup policy of storage &apos;%1&apos; is in error, so it takes and deletes no snapshots. `%2` shows the cause. Snapshots that came due meanwhile stay until you delete them.</source>
        <translation>Warnung: Die Backup-Richtlinie von Speicher „%1“ ist im Fehlerzustand und erstellt und löscht keine Snapshots. `%2` zeigt die Ursache. Inzwischen fällig gewordene Snapshots bleiben, bis Sie sie löschen.</translation>
    </message>
    <message>
        <source>The higher `keep_days` of storage &apos;%1&apos; applies only to new snapshots. `%2` shows when the existing ones expire. To keep one, copy it with `aws ec2 copy-snapshot`, or use `%3`.</source>
        <translation>Das höhere `keep_days` von Speicher „%1“ gilt nur für neue Snapshots. `%2` zeigt, wann die vorhandenen ablaufen. Um einen zu behalten, kopieren Sie ihn mit `aws ec2 copy-snapshot` oder verwenden Sie `%3`.</translation>
    </message>
    <message>
        <source>%1 already has the tags of %2, probably from an interrupted apply. Allow a second one only if it belongs to something else.</source>
        <translation>%1 hat bereits die Tags von %2, wohl von einem unterbrochenen Anwenden. Erlauben Sie eine zweite Ressource nur, wenn diese zu etwas anderem gehört.</translation>
    </message>
    <message>
        <source>The plan deletes %1, which is not what the meta-state records for %2. Get your colleagues&apos; changes first.</source>
        <translation>Der Plan löscht %1, aber der Meta-Zustand verzeichnet für %2 etwas anderes. Holen Sie zuerst die Änderungen Ihres Teams.</translation>
    </message>
    <message>
        <source>The homes of instance %1 are not on %2 yet, so the replacement would lose them. Keep the instance, and apply first.</source>
        <translation>Die Home-Verzeichnisse der Instanz %1 liegen noch nicht auf %2 und gingen beim Ersetzen verloren. Behalten Sie die Instanz, und wenden Sie zuerst an.</translation>
    </message>
</context>
<context>
    <name>csis::operations::StopReason</name>
    <message>
        <source>It stopped itself at %1, after %2 idle minutes.</source>
        <translation>Sie hat sich am %1 nach %2 Minuten Leerlauf selbst gestoppt.</translation>
    </message>
    <message>
        <source>It was shut down from inside.</source>
        <translation>Sie wurde von innen heruntergefahren.</translation>
    </message>
    <message>
        <source>A person or a schedule stopped it.</source>
        <translation>Eine Person oder ein Zeitplan hat sie gestoppt.</translation>
    </message>
    <message>
        <source>AWS stopped it.</source>
        <translation>AWS hat sie gestoppt.</translation>
    </message>
</context>
<context>
    <name>csis::outline::OutlineModel</name>
    <message>
        <source>root</source>
        <translation>Root-Gruppe</translation>
    </message>
    <message>
        <source>default</source>
        <translation>Vorgabe</translation>
    </message>
    <message>
        <source>Global settings</source>
        <translation>Globale Einstellungen</translation>
    </message>
    <message>
        <source>Storages</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>Instanzen</translation>
    </message>
    <message>
        <source>Images</source>
        <translation>Images</translation>
    </message>
    <message>
        <source>Groups</source>
        <translation>Gruppen</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Builders</source>
        <translation>Builder</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n entries</source>
        <translation>
            <numerusform>%1, %n Eintrag</numerusform>
            <numerusform>%1, %n Einträge</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n Fehler</numerusform>
            <numerusform>%n Fehler</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n Warnung</numerusform>
            <numerusform>%n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>not saved</source>
        <translation>nicht gespeichert</translation>
    </message>
    <message>
        <source>from an overlay only</source>
        <translation>nur aus einem Overlay</translation>
    </message>
    <message>
        <source>has pending changes</source>
        <translation>hat ausstehende Änderungen</translation>
    </message>
    <message>
        <source>externally managed</source>
        <translation>extern verwaltet</translation>
    </message>
    <message>
        <source>Meta-state</source>
        <translation>Meta-Zustand</translation>
    </message>
</context>
<context>
    <name>csis::outline::OutlineView</name>
    <message>
        <source>Filter…</source>
        <translation>Filter …</translation>
    </message>
    <message>
        <source>Filter the outline</source>
        <translation>Die Gliederung filtern</translation>
    </message>
    <message>
        <source>Go to</source>
        <translation>Gehe zu</translation>
    </message>
    <message>
        <source>Add…</source>
        <translation>Hinzufügen …</translation>
    </message>
    <message>
        <source>%1…</source>
        <translation>%1 …</translation>
    </message>
    <message>
        <source>Add a storage, an instance, …</source>
        <translation>Einen Speicher, eine Instanz, … hinzufügen</translation>
    </message>
    <message>
        <source>Add an item</source>
        <translation>Einen Eintrag hinzufügen</translation>
    </message>
    <message>
        <source>Builder</source>
        <translation>Builder</translation>
    </message>
    <message>
        <source>Outline of the project</source>
        <translation>Gliederung des Projekts</translation>
    </message>
</context>
<context>
    <name>csis::packer</name>
    <message>
        <source>no build yet</source>
        <translation>noch kein Build</translation>
    </message>
    <message>
        <source>its parent %1 is baked first (parent_policy: follow)</source>
        <translation>das übergeordnete Image %1 wird zuerst gebacken (parent_policy: follow)</translation>
    </message>
    <message>
        <source>its parent moved from %1 to %2</source>
        <translation>das übergeordnete Image wechselte von %1 zu %2</translation>
    </message>
    <message>
        <source>inputs changed (%1 -&gt; %2)</source>
        <translation>Eingaben geändert (%1 -&gt; %2)</translation>
    </message>
    <message>
        <source>%1 is %2 days old (refresh_days: %3)</source>
        <translation>%1 ist %2 Tage alt (refresh_days: %3)</translation>
    </message>
    <message>
        <source>current (%1)</source>
        <translation>aktuell (%1)</translation>
    </message>
    <message>
        <source>, simulated</source>
        <translation>, simuliert</translation>
    </message>
    <message>
        <source>; it was not recorded by `bake`, so edits are not detected until you bake it with --force</source>
        <translation>; es wurde nicht von `bake` verzeichnet, daher werden Änderungen erst erkannt, wenn Sie es mit --force backen</translation>
    </message>
    <message>
        <source>; `upgrade image %1` moves it to the newest build of %2</source>
        <translation>; `upgrade image %1` setzt es auf den neuesten Build von %2</translation>
    </message>
    <message>
        <source>forced</source>
        <translation>erzwungen</translation>
    </message>
    <message>
        <source>a bake needs bash and apt or yum, which Alpine lacks; use another OS</source>
        <translation>das Backen braucht bash und apt oder yum, die Alpine fehlen; verwenden Sie ein anderes Betriebssystem</translation>
    </message>
    <message>
        <source>Packer would expand the braces in tag &apos;%1&apos;; remove them</source>
        <translation>Packer würde die geschweiften Klammern im Tag &apos;%1&apos; auswerten; entfernen Sie sie</translation>
    </message>
    <message>
        <source>cannot bake &apos;%1&apos;: %2</source>
        <translation>&apos;%1&apos; kann nicht gebacken werden: %2</translation>
    </message>
    <message>
        <source>`%1` must be a mapping with the keys %2</source>
        <translation>`%1` muss eine Zuordnung mit den Schlüsseln %2 sein</translation>
    </message>
    <message>
        <source>`%1` has the unknown key &apos;%2&apos;; use %3</source>
        <translation>`%1` hat den unbekannten Schlüssel &apos;%2&apos;; verwenden Sie %3</translation>
    </message>
    <message>
        <source>`%1` needs `%2`</source>
        <translation>`%1` braucht `%2`</translation>
    </message>
    <message>
        <source>`%1` must be a list of strings; quote an entry that contains a colon</source>
        <translation>`%1` muss eine Liste von Zeichenketten sein; setzen Sie Einträge mit Doppelpunkt in Anführungszeichen</translation>
    </message>
    <message>
        <source>`%1` must be a mapping of names to values</source>
        <translation>`%1` muss eine Zuordnung von Namen zu Werten sein</translation>
    </message>
    <message>
        <source>`%1` must be a list</source>
        <translation>`%1` muss eine Liste sein</translation>
    </message>
    <message>
        <source>it has no AMI to start from; add `stock_image`</source>
        <translation>es hat kein Ausgangs-AMI; ergänzen Sie `stock_image`</translation>
    </message>
    <message>
        <source>its `query` would match anyone&apos;s AMI; add `owners`</source>
        <translation>seine `query` würde auf AMIs beliebiger Eigentümer passen; ergänzen Sie `owners`</translation>
    </message>
    <message>
        <source>a bake cannot install the %1 agent; start from a `stock_image` with `preinstalled: [%1]`</source>
        <translation>beim Backen kann der %1-Agent nicht installiert werden; beginnen Sie mit einem `stock_image` mit `preinstalled: [%1]`</translation>
    </message>
    <message>
        <source>`default_primary_disk_size` must be a number of GiB</source>
        <translation>`default_primary_disk_size` muss eine Zahl in GiB sein</translation>
    </message>
    <message>
        <source>an image with modifications starts from its parent; move `stock_image` to an OS builder</source>
        <translation>ein Image mit Modifikationen geht von seinem übergeordneten Image aus; verschieben Sie `stock_image` in einen OS-Builder</translation>
    </message>
    <message>
        <source>its parent &apos;%1&apos; is not baked on %2; give the parent that runtime, and no `stock_image` if it is an image</source>
        <translation>das übergeordnete Image &apos;%1&apos; wird auf %2 nicht gebacken; geben Sie ihm diese Runtime und, falls es ein Image ist, kein `stock_image`</translation>
    </message>
    <message>
        <source>the `type` of modification &apos;%1&apos; must name one of `mod_builders` whose type is bash-remote or ansible</source>
        <translation>der `type` der Modifikation &apos;%1&apos; muss einen der `mod_builders` vom Typ bash-remote oder ansible nennen</translation>
    </message>
    <message>
        <source>modification &apos;%1&apos; needs %2</source>
        <translation>Modifikation &apos;%1&apos; braucht %2</translation>
    </message>
    <message>
        <source>`scripts`, `ensure` or `script`</source>
        <translation>`scripts`, `ensure` oder `script`</translation>
    </message>
    <message>
        <source>cannot read %1; give the path of a file inside the project, without templates or hidden folders</source>
        <translation>%1 kann nicht gelesen werden; geben Sie den Pfad einer Datei im Projekt an, ohne Vorlagen und versteckte Ordner</translation>
    </message>
    <message>
        <source>%1 is not UTF-8 text</source>
        <translation>%1 ist kein UTF-8-Text</translation>
    </message>
    <message>
        <source>%1 contains an encrypted value; move it to the modification&apos;s `config`</source>
        <translation>%1 enthält einen verschlüsselten Wert; verschieben Sie ihn in die `config` der Modifikation</translation>
    </message>
    <message>
        <source>&apos;%1&apos; cannot be an environment variable; use letters, digits and underscores</source>
        <translation>&apos;%1&apos; kann keine Umgebungsvariable sein; verwenden Sie Buchstaben, Ziffern und Unterstriche</translation>
    </message>
    <message>
        <source>set either `execute_command` or `configuration_user`</source>
        <translation>setzen Sie entweder `execute_command` oder `configuration_user`</translation>
    </message>
    <message>
        <source>`content` must be a string</source>
        <translation>`content` muss eine Zeichenkette sein</translation>
    </message>
    <message>
        <source>its builds could not be told from those of its OS builder; rename one of the two</source>
        <translation>seine Builds wären nicht von denen seines OS-Builders zu unterscheiden; benennen Sie eines von beiden um</translation>
    </message>
</context>
<context>
    <name>csis::preview::BlockList</name>
    <message>
        <source>Blocks of this file</source>
        <translation>Blöcke dieser Datei</translation>
    </message>
    <message>
        <source>Go to a block</source>
        <translation>Zu einem Block gehen</translation>
    </message>
    <message>
        <source>Blocks</source>
        <translation>Blöcke</translation>
    </message>
</context>
<context>
    <name>csis::preview::CodeView</name>
    <message>
        <source>Generated file</source>
        <translation>Erzeugte Datei</translation>
    </message>
</context>
<context>
    <name>csis::preview::EnvironmentMarks</name>
    <message>
        <source>Line %1 depends on your environment (%2) and may differ on another computer.</source>
        <translation>Zeile %1 hängt von Ihrer Umgebung ab (%2) und kann auf einem anderen Computer abweichen.</translation>
    </message>
    <message>
        <source>Lines %1 depend on your environment (%2) and may differ on another computer.</source>
        <translation>Die Zeilen %1 hängen von Ihrer Umgebung ab (%2) und können auf einem anderen Computer abweichen.</translation>
    </message>
</context>
<context>
    <name>csis::preview::FoldText</name>
    <message>
        <source>… %1 lines</source>
        <translation>… %1 Zeilen</translation>
    </message>
    <message>
        <source>… %1 built-in entries</source>
        <translation>… %1 vorgegebene Einträge</translation>
    </message>
    <message>
        <source>… %1 lines that set up the instance</source>
        <translation>… %1 Zeilen, die die Instanz einrichten</translation>
    </message>
</context>
<context>
    <name>csis::preview::ListingView</name>
    <message>
        <source>Space opens or closes folded lines. Enter shows a line&apos;s source in the YAML.</source>
        <translation>Die Leertaste klappt Zeilen auf oder zu. Die Eingabetaste zeigt die Quelle einer Zeile im YAML.</translation>
    </message>
</context>
<context>
    <name>csis::preview::PreviewModel</name>
    <message>
        <source>same</source>
        <translation>gleich</translation>
    </message>
    <message>
        <source>new</source>
        <translation>neu</translation>
    </message>
    <message>
        <source>changed</source>
        <translation>geändert</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>entfernt</translation>
    </message>
</context>
<context>
    <name>csis::preview::PreviewView</name>
    <message>
        <source>By blocks</source>
        <translation>Nach Blöcken</translation>
    </message>
    <message>
        <source>Only &amp;changes</source>
        <translation>Nur Ä&amp;nderungen</translation>
    </message>
    <message>
        <source>Generated files</source>
        <translation>Erzeugte Dateien</translation>
    </message>
    <message>
        <source>Filter files</source>
        <translation>Dateien filtern</translation>
    </message>
    <message>
        <source>Copy this file</source>
        <translation>Diese Datei kopieren</translation>
    </message>
    <message>
        <source>Save this file as…</source>
        <translation>Diese Datei speichern unter …</translation>
    </message>
    <message>
        <source>Nothing is generated yet</source>
        <translation>Noch nichts erzeugt</translation>
    </message>
    <message numerus="yes">
        <source>%n file(s)</source>
        <translation>
            <numerusform>%n Datei</numerusform>
            <numerusform>%n Dateien</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 new</source>
        <translation>%1 neu</translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation>%1 geändert</translation>
    </message>
    <message>
        <source>against last commit</source>
        <translation>gegen letzten Commit</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>Nebeneinander</translation>
    </message>
    <message>
        <source>last commit</source>
        <translation>letzter Commit</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>auf der Platte</translation>
    </message>
    <message>
        <source>would be written</source>
        <translation>würde geschrieben</translation>
    </message>
    <message>
        <source>%1 unknown</source>
        <translation>%1 unbekannt</translation>
    </message>
    <message>
        <source>Only the formatting differs.</source>
        <translation>Nur die Formatierung weicht ab.</translation>
    </message>
    <message>
        <source>Comparison base</source>
        <translation>Vergleichsbasis</translation>
    </message>
    <message>
        <source>Compares blocks and arguments, ignoring order, whitespace and comments</source>
        <translation>Vergleicht Blöcke und Argumente und ignoriert Reihenfolge, Leerraum und Kommentare</translation>
    </message>
    <message>
        <source>View mode</source>
        <translation>Ansicht</translation>
    </message>
    <message>
        <source>Go back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>The files that a run would write appear here as you type.</source>
        <translation>Die Dateien, die ein Lauf schreiben würde, erscheinen hier während der Eingabe.</translation>
    </message>
    <message>
        <source>%1 Showing the last valid result.</source>
        <translation>%1 Angezeigt wird das letzte gültige Ergebnis.</translation>
    </message>
    <message>
        <source>%1 removed</source>
        <translation>%1 entfernt</translation>
    </message>
    <message>
        <source>Same as the last commit.</source>
        <translation>Wie im letzten Commit.</translation>
    </message>
    <message>
        <source>Same as the file on disk.</source>
        <translation>Wie die gespeicherte Datei.</translation>
    </message>
    <message>
        <source>against last run</source>
        <translation>mit letztem Lauf</translation>
    </message>
    <message>
        <source>against last sandbox run</source>
        <translation>mit letztem Sandbox-Lauf</translation>
    </message>
</context>
<context>
    <name>csis::preview::RootReader</name>
    <message>
        <source>Default: %1</source>
        <translation>Vorgabe: %1</translation>
    </message>
    <message>
        <source>It is sensitive.</source>
        <translation>Sie ist vertraulich.</translation>
    </message>
    <message>
        <source>The module has no variable &quot;%1&quot;.</source>
        <translation>Das Modul hat keine Variable „%1“.</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, Zeile %2</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>It is required.</source>
        <translation>Die Angabe ist erforderlich.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not defined in this root module.</source>
        <translation>„%1“ ist in diesem Root-Modul nicht definiert.</translation>
    </message>
</context>
<context>
    <name>csis::preview::SideBySide</name>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Nachher</translation>
    </message>
</context>
<context>
    <name>csis::problems::ProblemModel</name>
    <message numerus="yes">
        <source>%1, %n problem(s)</source>
        <translation>
            <numerusform>%1, %n Problem</numerusform>
            <numerusform>%1, %n Probleme</numerusform>
        </translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>Problem</translation>
    </message>
    <message>
        <source>Place</source>
        <translation>Stelle</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>Regel</translation>
    </message>
    <message>
        <source>The whole project</source>
        <translation>Das ganze Projekt</translation>
    </message>
</context>
<context>
    <name>csis::problems::ProblemView</name>
    <message numerus="yes">
        <source>Fix all %n of this kind</source>
        <translation>
            <numerusform>Das eine dieser Art beheben</numerusform>
            <numerusform>Alle %n dieser Art beheben</numerusform>
        </translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>Filter problems</source>
        <translation>Probleme filtern</translation>
    </message>
    <message>
        <source>By file</source>
        <translation>Nach Datei</translation>
    </message>
    <message>
        <source>By rule</source>
        <translation>Nach Regel</translation>
    </message>
    <message>
        <source>Group problems</source>
        <translation>Probleme gruppieren</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Hinweise</translation>
    </message>
    <message>
        <source>No problems</source>
        <translation>Keine Probleme</translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n Fehler</numerusform>
            <numerusform>%n Fehler</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n Warnung</numerusform>
            <numerusform>%n Warnungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n note(s)</source>
        <translation>
            <numerusform>%n Hinweis</numerusform>
            <numerusform>%n Hinweise</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 shown</source>
        <translation>%1 von %2 gezeigt</translation>
    </message>
    <message>
        <source>Go to: %1</source>
        <translation>Gehe zu: %1</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>Als Text kopieren</translation>
    </message>
    <message>
        <source>Fix</source>
        <translation>Beheben</translation>
    </message>
    <message>
        <source>Fix all of this kind</source>
        <translation>Alle dieser Art beheben</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>Fix…</source>
        <translation>Beheben …</translation>
    </message>
    <message>
        <source>Not checked yet</source>
        <translation>Noch nicht geprüft</translation>
    </message>
    <message>
        <source>Apply the quick fix for the selected problem</source>
        <translation>Schnellkorrektur für das gewählte Problem anwenden</translation>
    </message>
    <message>
        <source>Apply this fix everywhere, as one undo step</source>
        <translation>Diese Korrektur überall anwenden; in einem Schritt widerrufbar</translation>
    </message>
    <message>
        <source>Explain this rule and how to fix the problem (F1)</source>
        <translation>Diese Regel und die Lösung erklären (F1)</translation>
    </message>
    <message>
        <source>The configuration passes every validation rule.</source>
        <translation>Die Konfiguration erfüllt alle Validierungsregeln.</translation>
    </message>
    <message>
        <source>Problems appear here once the project has loaded.</source>
        <translation>Probleme erscheinen hier, sobald das Projekt geladen ist.</translation>
    </message>
    <message>
        <source>Show in YAML</source>
        <translation>In YAML anzeigen</translation>
    </message>
    <message>
        <source>Explain this rule</source>
        <translation>Diese Regel erklären</translation>
    </message>
</context>
<context>
    <name>csis::process</name>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 gibt es nicht</translation>
    </message>
    <message>
        <source>%1 is not an executable file</source>
        <translation>%1 ist keine ausführbare Datei</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is neither an absolute path nor a name on PATH</source>
        <translation>„%1“ ist weder ein absoluter Pfad noch ein Name auf PATH</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not on PATH (%2)</source>
        <translation>„%1“ ist nicht auf PATH (%2)</translation>
    </message>
    <message>
        <source>%1 could not be started: %2</source>
        <translation>%1 konnte nicht gestartet werden: %2</translation>
    </message>
    <message>
        <source>another program (process %1) holds %2; try again when it is done</source>
        <translation>ein anderes Programm (Prozess %1) hält %2; versuchen Sie es wieder, wenn es fertig ist</translation>
    </message>
    <message>
        <source>%1 was stopped</source>
        <translation>%1 wurde gestoppt</translation>
    </message>
    <message>
        <source>the lock %1 is a link; remove it</source>
        <translation>die Sperre %1 ist ein Verweis; entfernen Sie sie</translation>
    </message>
    <message>
        <source>stopped while waiting for %1</source>
        <translation>gestoppt beim Warten auf %1</translation>
    </message>
    <message>
        <source>%1 timed out after %2 s</source>
        <translation>Zeitüberschreitung bei %1 nach %2 s</translation>
    </message>
    <message>
        <source>%1 was terminated by a signal</source>
        <translation>%1 wurde durch ein Signal beendet</translation>
    </message>
    <message>
        <source>`%1` exited with code %2: %3</source>
        <translation>`%1` endete mit Exit-Code %2: %3</translation>
    </message>
    <message>
        <source>the lock %1 cannot be created</source>
        <translation>die Sperre %1 kann nicht erstellt werden</translation>
    </message>
    <message>
        <source>the lock %1 is not a regular file; remove it</source>
        <translation>die Sperre %1 ist keine reguläre Datei; entfernen Sie sie</translation>
    </message>
    <message>
        <source>the lock %1 cannot be acquired</source>
        <translation>die Sperre %1 kann nicht gesetzt werden</translation>
    </message>
    <message>
        <source>This program runs in a private Debian 13, which sees only part of your computer; see docs/dev/environment.md</source>
        <translation>Dieses Programm läuft in einem privaten Debian 13, das nur einen Teil Ihres Computers sieht; siehe docs/dev/environment.md</translation>
    </message>
</context>
<context>
    <name>csis::providers</name>
    <message>
        <source>the lock file does not select one release of the AWS provider with a checksum</source>
        <translation>die Lock-Datei legt nicht genau eine Version des AWS-Providers mit Prüfsumme fest</translation>
    </message>
    <message>
        <source>the provider&apos;s schema is malformed</source>
        <translation>das Schema des Providers ist fehlerhaft</translation>
    </message>
    <message>
        <source>this version of the provider does not allow its schema to be cached</source>
        <translation>diese Version des Providers erlaubt nicht, sein Schema zwischenzuspeichern</translation>
    </message>
    <message>
        <source>the provider has no type %1</source>
        <translation>der Provider hat keinen Typ %1</translation>
    </message>
    <message>
        <source>cannot determine how %1 uses the AWS provider</source>
        <translation>es lässt sich nicht feststellen, wie %1 den AWS-Provider verwendet</translation>
    </message>
    <message>
        <source>%1 may use another configuration of the AWS provider</source>
        <translation>%1 verwendet möglicherweise eine andere Konfiguration des AWS-Providers</translation>
    </message>
    <message>
        <source>%1 has a local-exec provisioner</source>
        <translation>%1 hat einen local-exec-Provisioner</translation>
    </message>
    <message>
        <source>the state has an unknown format</source>
        <translation>der Zustand hat ein unbekanntes Format</translation>
    </message>
    <message>
        <source>the state</source>
        <translation>der Zustand</translation>
    </message>
    <message>
        <source>the locked version %1 does not meet the constraint %2</source>
        <translation>die festgelegte Version %1 erfüllt die Bedingung %2 nicht</translation>
    </message>
    <message>
        <source>Provider reuse failed: %1. Run again, if necessary with CSIS_PROVIDER_REUSE=off.</source>
        <translation>Die Wiederverwendung des Providers ist fehlgeschlagen: %1. Starten Sie den Lauf erneut, nötigenfalls mit CSIS_PROVIDER_REUSE=off.</translation>
    </message>
    <message>
        <source>%1 is set</source>
        <translation>%1 ist gesetzt</translation>
    </message>
    <message>
        <source>%1 has development overrides</source>
        <translation>%1 enthält dev_overrides</translation>
    </message>
    <message>
        <source>CSIS_PROVIDER_REUSE is off</source>
        <translation>CSIS_PROVIDER_REUSE ist ausgeschaltet</translation>
    </message>
    <message>
        <source>%1 is not the OpenTofu or Terraform program itself</source>
        <translation>%1 ist nicht das Programm OpenTofu oder Terraform selbst</translation>
    </message>
    <message>
        <source>this subcommand or one of its options needs the provider&apos;s whole schema</source>
        <translation>dieser Unterbefehl oder eine seiner Optionen braucht das ganze Schema des Providers</translation>
    </message>
    <message>
        <source>the AWS provider is not installed in %1</source>
        <translation>der AWS-Provider ist in %1 nicht installiert</translation>
    </message>
    <message>
        <source>%1 matches no checksum in the lock file</source>
        <translation>%1 passt zu keiner Prüfsumme in der Lock-Datei</translation>
    </message>
    <message>
        <source>the relay&apos;s socket was removed</source>
        <translation>der Socket des Relays wurde entfernt</translation>
    </message>
    <message>
        <source>a type was added to the configuration or the state while the command started</source>
        <translation>während der Befehl startete, kam ein Typ zur Konfiguration oder zum Zustand hinzu</translation>
    </message>
    <message>
        <source>this apply changes a real account</source>
        <translation>dieses Anwenden ändert ein echtes Konto</translation>
    </message>
    <message>
        <source>provider reuse has already failed in this run</source>
        <translation>die Wiederverwendung des Providers ist in diesem Lauf bereits fehlgeschlagen</translation>
    </message>
    <message>
        <source>cannot listen on %1</source>
        <translation>auf %1 können keine Verbindungen angenommen werden</translation>
    </message>
    <message>
        <source>cannot read %1</source>
        <translation>%1 kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>cannot read the state</source>
        <translation>der Zustand kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>validate also reads the modules of the tests</source>
        <translation>validate liest auch die Module der Tests</translation>
    </message>
    <message>
        <source>%1 did not provide its schema</source>
        <translation>%1 hat sein Schema nicht geliefert</translation>
    </message>
    <message>
        <source>cannot create a private directory for the socket</source>
        <translation>für den Socket kann kein privates Verzeichnis angelegt werden</translation>
    </message>
    <message>
        <source>the provider returned a resource without its attributes</source>
        <translation>der Provider hat eine Ressource ohne ihre Attribute geliefert</translation>
    </message>
    <message>
        <source>this version of the AWS provider cannot list %1; upgrade it</source>
        <translation>diese Version des AWS-Providers kann %1 nicht auflisten; aktualisieren Sie ihn</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>abgebrochen</translation>
    </message>
    <message>
        <source>the provider did not answer %1 within 15 minutes</source>
        <translation>der Provider hat %1 nicht innerhalb von 15 Minuten beantwortet</translation>
    </message>
    <message>
        <source>the provider failed in %1: %2</source>
        <translation>der Provider ist bei %1 fehlgeschlagen: %2</translation>
    </message>
</context>
<context>
    <name>csis::providers::Relay</name>
    <message>
        <source>a process other than the expected OpenTofu command connected to the relay</source>
        <translation>ein anderer Prozess als der erwartete OpenTofu-Befehl hat sich mit dem Relay verbunden</translation>
    </message>
    <message>
        <source>the connection to the relay failed</source>
        <translation>die Verbindung zum Relay ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>the provider stopped responding</source>
        <translation>der Provider antwortet nicht mehr</translation>
    </message>
</context>
<context>
    <name>csis::review::ChangeText</name>
    <message>
        <source>%1 will be created, empty.</source>
        <translation>%1 wird leer angelegt.</translation>
    </message>
    <message>
        <source>%1 will be created.</source>
        <translation>%1 wird erstellt.</translation>
    </message>
    <message>
        <source>%1 will be replaced. Its root volume is deleted after a snapshot; its storages are kept.</source>
        <translation>%1 wird ersetzt. Ihr Root-Volume wird nach einem Snapshot gelöscht; ihre Speicher bleiben erhalten.</translation>
    </message>
    <message>
        <source>%1 will be replaced. Its root volume is lost; its storages are kept.</source>
        <translation>%1 wird ersetzt. Ihr Root-Volume geht verloren; ihre Speicher bleiben erhalten.</translation>
    </message>
    <message>
        <source>%1 is deployed, but no longer declared.</source>
        <translation>%1 ist bereitgestellt, aber nicht mehr deklariert.</translation>
    </message>
    <message>
        <source>%1 will be deleted after a snapshot.</source>
        <translation>%1 wird nach einem Snapshot gelöscht.</translation>
    </message>
    <message>
        <source>%1 will be deleted, and no copy is made.</source>
        <translation>%1 wird gelöscht, ohne dass eine Kopie entsteht.</translation>
    </message>
    <message>
        <source>%1 stays in AWS, and will no longer be managed.</source>
        <translation>%1 bleibt in AWS und wird nicht mehr verwaltet.</translation>
    </message>
    <message>
        <source>Storage %1</source>
        <translation>Speicher %1</translation>
    </message>
    <message>
        <source>Instance %1</source>
        <translation>Instanz %1</translation>
    </message>
    <message>
        <source>User %1</source>
        <translation>Benutzer %1</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1, which restarts it if it runs</source>
        <translation>%1, wodurch sie neu startet, falls sie läuft</translation>
    </message>
    <message>
        <source>%1, which lowers its protection</source>
        <translation>%1, was den Schutz verringert</translation>
    </message>
    <message>
        <source>%1, which deletes its volume after a snapshot</source>
        <translation>%1, wodurch das Volume nach einem Snapshot gelöscht wird</translation>
    </message>
    <message>
        <source>%1, which deletes data</source>
        <translation>%1, was Daten löscht</translation>
    </message>
    <message>
        <source>%1, with its data</source>
        <translation>%1, mit den Daten</translation>
    </message>
    <message>
        <source>unmounts %1, which ends the programs that use it</source>
        <translation>hängt %1 aus und beendet dafür die Programme, die darauf zugreifen</translation>
    </message>
    <message>
        <source>%1 is stopped.</source>
        <translation>%1 ist gestoppt.</translation>
    </message>
    <message>
        <source>%1 was stopped at the last apply.</source>
        <translation>%1 war beim letzten Anwenden gestoppt.</translation>
    </message>
    <message>
        <source>It takes the applied accounts and mounts at its next start.</source>
        <translation>Sie übernimmt die angewendeten Konten und Einhängepunkte beim nächsten Start.</translation>
    </message>
    <message>
        <source>Starting it changes nothing inside it.</source>
        <translation>Ein Start allein ändert in ihr nichts.</translation>
    </message>
    <message>
        <source>Changes: %1.</source>
        <translation>Änderungen: %1.</translation>
    </message>
    <message>
        <source>Not every applied setting is known for %1. A plan compares them with AWS, and an apply records them.</source>
        <translation>Für %1 ist nicht jede angewendete Einstellung bekannt. Ein Plan vergleicht sie mit AWS, und das Anwenden zeichnet sie auf.</translation>
    </message>
    <message>
        <source>Everything is in effect.</source>
        <translation>Alles ist wirksam.</translation>
    </message>
    <message>
        <source>Not everything was checked:</source>
        <translation>Nicht alles wurde geprüft:</translation>
    </message>
    <message>
        <source>Not everything is in effect:</source>
        <translation>Nicht alles ist wirksam:</translation>
    </message>
    <message>
        <source>The gate blocked that.</source>
        <translation>Das Gate hat das blockiert.</translation>
    </message>
    <message>
        <source>This run did not apply %1. Run an apply that includes and allows it.</source>
        <translation>Dieser Lauf hat %1 nicht angewendet. Starten Sie einen Lauf, der es einschließt und erlaubt.</translation>
    </message>
    <message>
        <source>%1 will be rolled back, after a snapshot of its current data.</source>
        <translation>%1 wird nach einem Snapshot der aktuellen Daten zurückgesetzt.</translation>
    </message>
    <message>
        <source>%1 will move to another zone with its data.</source>
        <translation>%1 wird mit seinen Daten in eine andere Zone verschoben.</translation>
    </message>
    <message>
        <source>To finish, run `%1` and apply.</source>
        <translation>Führen Sie zum Abschluss `%1` aus, und wenden Sie an.</translation>
    </message>
    <message>
        <source>The instance has not confirmed that. Check `%1`, and apply again.</source>
        <translation>Die Instanz hat das nicht bestätigt. Prüfen Sie `%1`, und wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>The applied state does not have that. Apply again; if it stays, check the project&apos;s modules with `%1`.</source>
        <translation>Der angewendete Zustand enthält das nicht. Wenden Sie erneut an; bleibt es dabei, prüfen Sie die Module des Projekts mit `%1`.</translation>
    </message>
    <message>
        <source>%1, which cannot be applied</source>
        <translation>%1, was sich nicht anwenden lässt</translation>
    </message>
    <message>
        <source>The run ended before it finished that. Apply again.</source>
        <translation>Der Lauf endete, bevor das erledigt war. Wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>shared folder</source>
        <translation>gemeinsamer Ordner</translation>
    </message>
    <message>
        <source>bucket</source>
        <translation>Bucket</translation>
    </message>
    <message>
        <source>%1 GiB volume</source>
        <translation>Volume mit %1 GiB</translation>
    </message>
    <message>
        <source>restored from %1</source>
        <translation>wiederhergestellt aus %1</translation>
    </message>
    <message>
        <source>with backups</source>
        <translation>mit Sicherungen</translation>
    </message>
    <message>
        <source>image %1</source>
        <translation>Image %1</translation>
    </message>
    <message>
        <source>internet access</source>
        <translation>Internetzugang</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>leer</translation>
    </message>
    <message>
        <source>mounts %1</source>
        <translation>bindet %1 ein</translation>
    </message>
    <message>
        <source>%1 is stopped, and must run to unmount.</source>
        <translation>%1 ist gestoppt und muss zum Aushängen laufen.</translation>
    </message>
    <message>
        <source>This run did not include that.</source>
        <translation>Dieser Lauf hat das nicht umfasst.</translation>
    </message>
    <message>
        <source>The instance has not confirmed that. Check it, and apply again.</source>
        <translation>Die Instanz hat das nicht bestätigt. Prüfen Sie sie, und wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>The applied state does not have that. Apply again; if it stays, upgrade the project&apos;s modules.</source>
        <translation>Der angewendete Zustand enthält das nicht. Wenden Sie erneut an; wenn es dabei bleibt, aktualisieren Sie die Module des Projekts.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is already launched, so these settings cannot change: %2. Undo the edit, or replace the instance</source>
        <translation>Die Instanz &apos;%1&apos; ist bereits gestartet, daher können sich diese Einstellungen nicht ändern: %2. Machen Sie die Änderung rückgängig, oder ersetzen Sie die Instanz</translation>
    </message>
</context>
<context>
    <name>csis::review::ItemComparison</name>
    <message>
        <source>AWS cannot change that, and the gate blocks creating the storage again empty. Undo the edit, or declare a new storage and copy the data.</source>
        <translation>AWS kann das nicht ändern, und das Gate verhindert, dass der Speicher leer neu angelegt wird. Nehmen Sie die Änderung zurück, oder deklarieren Sie einen neuen Speicher und kopieren Sie die Daten.</translation>
    </message>
    <message>
        <source>That takes a new instance. Undo the edit, or run `%1` and apply.</source>
        <translation>Das erfordert eine neue Instanz. Nehmen Sie die Änderung zurück, oder führen Sie `%1` aus und wenden Sie an.</translation>
    </message>
    <message>
        <source>Without `%1`, AWS keeps the value that it has. Write the value that you want.</source>
        <translation>Ohne `%1` behält AWS den bisherigen Wert. Tragen Sie den gewünschten Wert ein.</translation>
    </message>
    <message>
        <source>To leave it where it is, write `availability_zone: %1` in its entry. `move` takes an instance and its volumes to another zone.</source>
        <translation>Schreiben Sie `availability_zone: %1` in den Eintrag, um die Zone zu behalten. `move` verschiebt eine Instanz und ihre Volumes in eine andere Zone.</translation>
    </message>
    <message>
        <source>That takes a new instance. Undo the edit, or replace the instance.</source>
        <translation>Dafür ist eine neue Instanz nötig. Machen Sie die Änderung rückgängig, oder ersetzen Sie die Instanz.</translation>
    </message>
    <message>
        <source>To leave it where it is, write `availability_zone: %1` in its entry. Moving an instance takes its volumes along.</source>
        <translation>Um die Zone beizubehalten, schreiben Sie `availability_zone: %1` in den Eintrag. Beim Verschieben nimmt eine Instanz ihre Volumes mit.</translation>
    </message>
</context>
<context>
    <name>csis::review::LaunchComparison</name>
    <message>
        <source>An instance keeps its AMI. To launch it from the new one, run `%1` and apply.</source>
        <translation>Eine Instanz behält ihr AMI. Um sie vom neuen zu starten, führen Sie `%1` aus und wenden Sie an.</translation>
    </message>
    <message>
        <source>An instance keeps its AMI until you upgrade its image.</source>
        <translation>Eine Instanz behält ihr AMI, bis Sie ihr Image aktualisieren.</translation>
    </message>
</context>
<context>
    <name>csis::review::ProjectComparison</name>
    <message>
        <source>`%1` has no effect, so %2 keeps access. To end it, write `is_enabled: false` and apply.</source>
        <translation>`%1` hat keine Wirkung, daher behält %2 den Zugang. Um ihn zu beenden, schreiben Sie `is_enabled: false` und wenden Sie an.</translation>
    </message>
    <message>
        <source>A file system keeps its first name in AWS, unless you write `tags: {Name: %1}`.</source>
        <translation>Ein Dateisystem behält in AWS seinen ersten Namen, außer Sie schreiben `tags: {Name: %1}`.</translation>
    </message>
    <message>
        <source>An apply does this only with `config.live_updates: true` and `session_mechanism: ssm`. Set them, or run `%1`.</source>
        <translation>Das Anwenden erledigt dies nur mit `config.live_updates: true` und `session_mechanism: ssm`. Setzen Sie beides, oder führen Sie `%1` aus.</translation>
    </message>
    <message>
        <source>If you renamed it, add `moved_from: [%1]` to the new entry.</source>
        <translation>Ergänzen Sie bei einer Umbenennung `moved_from: [%1]` im neuen Eintrag.</translation>
    </message>
    <message>
        <source>To delete it, run `%1`. To get its entry back, run `%2`.</source>
        <translation>Zum Löschen führen Sie `%1` aus. Den Eintrag holen Sie mit `%2` zurück.</translation>
    </message>
    <message>
        <source>An apply does this only with `config.live_updates: true` and `session_mechanism: ssm`. Set them, or replace the instance.</source>
        <translation>Das Anwenden tut dies nur mit `config.live_updates: true` und `session_mechanism: ssm`. Setzen Sie beides, oder ersetzen Sie die Instanz.</translation>
    </message>
    <message>
        <source>Confirm its deletion, or bring its entry back.</source>
        <translation>Bestätigen Sie das Löschen, oder holen Sie den Eintrag zurück.</translation>
    </message>
</context>
<context>
    <name>csis::review::RowText</name>
    <message>
        <source>Not in effect</source>
        <translation>Nicht wirksam</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Roll back</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>Verschieben</translation>
    </message>
    <message>
        <source>Archive</source>
        <translation>Archivieren</translation>
    </message>
    <message>
        <source>Stop managing</source>
        <translation>Nicht mehr verwalten</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>Grow</source>
        <translation>Vergrößern</translation>
    </message>
    <message>
        <source>Update</source>
        <translation>Ändern</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>Erstellen</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>a verb and its objects</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1. The volume cannot shrink again.</source>
        <translation>%1. Das Volume lässt sich nicht wieder verkleinern.</translation>
    </message>
    <message>
        <source>%1, which gives every user root access, and lets containers use the instance&apos;s role</source>
        <translation>%1, wodurch alle Benutzer Root-Zugriff erhalten und Container die Rolle der Instanz nutzen können</translation>
    </message>
    <message>
        <source>%1, which ends the sessions of users without sudo</source>
        <translation>%1, wodurch die Sitzungen der Benutzer ohne sudo enden</translation>
    </message>
    <message>
        <source>stops at %1</source>
        <translation>stoppt um %1</translation>
    </message>
    <message>
        <source>starts at %1</source>
        <translation>startet um %1</translation>
    </message>
    <message>
        <source>It stays in AWS, and is still billed.</source>
        <translation>Die Ressource bleibt in AWS und wird weiter berechnet.</translation>
    </message>
    <message>
        <source>It is deployed, but no longer declared.</source>
        <translation>Die Ressource ist bereitgestellt, aber nicht mehr deklariert.</translation>
    </message>
    <message>
        <source>Its root volume is deleted after a snapshot.</source>
        <translation>Ihr Root-Volume wird nach einem Snapshot gelöscht.</translation>
    </message>
    <message>
        <source>The files on its root volume are lost.</source>
        <translation>Die Dateien auf ihrem Root-Volume gehen verloren.</translation>
    </message>
    <message>
        <source>It is terminated before the new one is launched, which will be running. Its storages are kept.</source>
        <translation>Sie wird beendet, bevor die neue gestartet wird, die danach läuft. Ihre Speicher bleiben erhalten.</translation>
    </message>
    <message>
        <source>Its data moves with it.</source>
        <translation>Die Daten ziehen mit um.</translation>
    </message>
    <message>
        <source>Its data goes back to %1.</source>
        <translation>Die Daten werden auf %1 zurückgesetzt.</translation>
    </message>
    <message>
        <source>A new snapshot keeps the current data.</source>
        <translation>Ein neuer Snapshot bewahrt die aktuellen Daten.</translation>
    </message>
    <message>
        <source>This ends any programs that use it.</source>
        <translation>Das beendet alle Programme, die den Speicher nutzen.</translation>
    </message>
    <message>
        <source>This ends the programs that use it on %1.</source>
        <translation>Das beendet die Programme, die den Speicher auf %1 nutzen.</translation>
    </message>
    <message>
        <source>Its volume is deleted after a snapshot.</source>
        <translation>Das Volume wird nach einem Snapshot gelöscht.</translation>
    </message>
    <message>
        <source>Its data is lost.</source>
        <translation>Die Daten gehen verloren.</translation>
    </message>
    <message>
        <source>To finish, start it and apply.</source>
        <translation>Starten Sie sie zum Abschließen, und wenden Sie an.</translation>
    </message>
</context>
<context>
    <name>csis::rules</name>
    <message>
        <source>%1 stopped: %2</source>
        <translation>%1 hielt an: %2</translation>
    </message>
    <message>
        <source>The tree could not be read.</source>
        <translation>Der Baum konnte nicht gelesen werden.</translation>
    </message>
    <message>
        <source>Stopped by %1: %2</source>
        <translation>Gestoppt durch %1: %2</translation>
    </message>
    <message>
        <source>Remove `is_default` here</source>
        <translation>`is_default` hier entfernen</translation>
    </message>
    <message>
        <source>Make &apos;%1&apos; the default</source>
        <translation>„%1“ zur Vorgabe machen</translation>
    </message>
    <message>
        <source>Remove `admin_user`, for the default</source>
        <translation>`admin_user` entfernen, damit die Vorgabe gilt</translation>
    </message>
    <message>
        <source>Remove &apos;%1&apos;</source>
        <translation>„%1“ entfernen</translation>
    </message>
    <message>
        <source>Set `use_state_backends: true`</source>
        <translation>`use_state_backends: true` setzen</translation>
    </message>
    <message>
        <source>Remove `%1`, and give it by the environment</source>
        <translation>`%1` entfernen und über die Umgebung geben</translation>
    </message>
    <message>
        <source>Use https</source>
        <translation>https nehmen</translation>
    </message>
    <message>
        <source>Write the key without them: &apos;%1&apos;</source>
        <translation>Den Schlüssel ohne sie schreiben: „%1“</translation>
    </message>
    <message>
        <source>Remove `%1`</source>
        <translation>`%1` entfernen</translation>
    </message>
    <message>
        <source>Rename to &apos;%1&apos; here and wherever it is named</source>
        <translation>Hier und überall, wo es genannt ist, in „%1“ umbenennen</translation>
    </message>
    <message>
        <source>Remove this entry</source>
        <translation>Diesen Eintrag entfernen</translation>
    </message>
    <message>
        <source>Declare the group &apos;%1&apos;</source>
        <translation>Die Gruppe „%1“ deklarieren</translation>
    </message>
    <message>
        <source>Declare the executable &apos;%1&apos;</source>
        <translation>Das Programm „%1“ deklarieren</translation>
    </message>
    <message>
        <source>Remove `%1`, for the default</source>
        <translation>`%1` entfernen, damit die Vorgabe gilt</translation>
    </message>
    <message>
        <source>Let group &apos;%1&apos; use storage &apos;%2&apos;</source>
        <translation>Gruppe „%1“ den Speicher „%2“ benutzen lassen</translation>
    </message>
    <message>
        <source>Let image &apos;%1&apos; belong to group &apos;%2&apos;</source>
        <translation>Image „%1“ der Gruppe „%2“ geben</translation>
    </message>
    <message>
        <source>Do not attach &apos;%1&apos;</source>
        <translation>„%1“ nicht anhängen</translation>
    </message>
    <message>
        <source>Use &apos;%1&apos;, which several hosts can share</source>
        <translation>„%1“ nehmen, das mehrere Hosts teilen können</translation>
    </message>
    <message>
        <source>Mount it at &apos;%1&apos;</source>
        <translation>Unter „%1“ einhängen</translation>
    </message>
    <message>
        <source>Give it the bucket &apos;%1&apos;</source>
        <translation>Ihm den Bucket „%1“ geben</translation>
    </message>
    <message>
        <source>Let group &apos;%1&apos; use it</source>
        <translation>Gruppe „%1“ ihn benutzen lassen</translation>
    </message>
    <message>
        <source>Let anyone read it</source>
        <translation>Jeden ihn lesen lassen</translation>
    </message>
    <message>
        <source>Write %1</source>
        <translation>%1 schreiben</translation>
    </message>
    <message>
        <source>Remove the data lifecycle</source>
        <translation>Den Lebenslauf der Daten entfernen</translation>
    </message>
    <message>
        <source>Set `state: active`</source>
        <translation>`state: active` setzen</translation>
    </message>
    <message>
        <source>Launch it from &apos;%1&apos;</source>
        <translation>Aus „%1“ starten</translation>
    </message>
    <message>
        <source>Write &apos;%1&apos;</source>
        <translation>„%1“ schreiben</translation>
    </message>
    <message>
        <source>Remove `machine_type`, for the default</source>
        <translation>`machine_type` entfernen, damit die Vorgabe gilt</translation>
    </message>
    <message>
        <source>Add &apos;%1&apos; to `%2` of &apos;%3&apos;</source>
        <translation>„%1“ zu `%2` von „%3“ hinzufügen</translation>
    </message>
    <message>
        <source>Give &apos;%1&apos; a number</source>
        <translation>„%1“ eine Nummer geben</translation>
    </message>
    <message>
        <source>Give it the number %1</source>
        <translation>Ihm die Nummer %1 geben</translation>
    </message>
    <message>
        <source>Put the group back, unmanaged</source>
        <translation>Die Gruppe zurückstellen, ohne sie zu verwalten</translation>
    </message>
    <message>
        <source>Remove `is_root`</source>
        <translation>`is_root` entfernen</translation>
    </message>
    <message>
        <source>Make &apos;%1&apos; the root group</source>
        <translation>„%1“ zur Wurzelgruppe machen</translation>
    </message>
    <message>
        <source>Remove &apos;ALL&apos;</source>
        <translation>„ALL“ entfernen</translation>
    </message>
    <message>
        <source>Bake it with &apos;%1&apos;</source>
        <translation>Mit „%1“ bauen</translation>
    </message>
    <message>
        <source>Write {keep: %1}</source>
        <translation>{keep: %1} schreiben</translation>
    </message>
    <message>
        <source>Write {model: %1}</source>
        <translation>{model: %1} schreiben</translation>
    </message>
    <message>
        <source>Remove the comment</source>
        <translation>Den Kommentar entfernen</translation>
    </message>
    <message>
        <source>this comment names no rule; write `# csis: ignore RULE reason`</source>
        <translation>dieser Kommentar nennt keine Regel; schreiben Sie `# csis: ignore REGEL Grund`</translation>
    </message>
    <message>
        <source>no rule is called &apos;%1&apos;</source>
        <translation>keine Regel heißt „%1“</translation>
    </message>
    <message numerus="yes">
        <source>Fix all %n of this kind</source>
        <translation>
            <numerusform>Das eine dieser Art beheben</numerusform>
            <numerusform>Alle %n dieser Art beheben</numerusform>
        </translation>
    </message>
    <message>
        <source>Reach instances on &apos;%1&apos; through ssm</source>
        <translation>Instanzen in „%1“ über ssm erreichen</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Remove &apos;%1&apos; from group &apos;%2&apos;</source>
        <translation>„%1“ aus Gruppe „%2“ entfernen</translation>
    </message>
    <message>
        <source>Use the runtime&apos;s zone</source>
        <translation>Zone der Laufzeit verwenden</translation>
    </message>
    <message>
        <source>this comment gives no reason, so &apos;%1&apos; is not suppressed; write `# csis: ignore %1 &lt;reason&gt;`</source>
        <translation>dieser Kommentar nennt keinen Grund, daher wird „%1“ nicht unterdrückt; schreiben Sie `# csis: ignore %1 &lt;Grund&gt;`</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is an error and cannot be suppressed; fix it and remove this comment</source>
        <translation>„%1“ ist ein Fehler und lässt sich nicht unterdrücken; beheben Sie ihn und entfernen Sie diesen Kommentar</translation>
    </message>
    <message>
        <source>this comment suppresses nothing: &apos;%1&apos; reports no problem here; remove it</source>
        <translation>dieser Kommentar unterdrückt nichts: „%1“ meldet hier kein Problem; entfernen Sie ihn</translation>
    </message>
    <message>
        <source>Change to &apos;%1&apos;</source>
        <translation>In „%1“ ändern</translation>
    </message>
    <message>
        <source>implied; `write-defaults` makes it editable</source>
        <translation>implizit; `write-defaults` macht es bearbeitbar</translation>
    </message>
    <message>
        <source>Require removal requests and take final snapshots</source>
        <translation>Löschanforderungen verlangen und letzte Snapshots erstellen</translation>
    </message>
    <message>
        <source>Change it back to %1</source>
        <translation>Auf %1 zurücksetzen</translation>
    </message>
    <message>
        <source>Write &apos;%1&apos; and keep the zone</source>
        <translation>„%1“ schreiben und die Zone behalten</translation>
    </message>
    <message>
        <source>Insert the key from %1</source>
        <translation>Schlüssel aus %1 einfügen</translation>
    </message>
    <message>
        <source>This is a private key, which must stay secret. Use the file that ends in .pub.</source>
        <translation>Das ist ein privater Schlüssel, der geheim bleiben muss. Verwenden Sie die Datei mit der Endung .pub.</translation>
    </message>
    <message>
        <source>These are several keys. Add one at a time.</source>
        <translation>Das sind mehrere Schlüssel. Fügen Sie sie einzeln hinzu.</translation>
    </message>
    <message>
        <source>This is not an SSH public key. Paste the contents of the file that ends in .pub, such as “ssh-ed25519 AAAA…”.</source>
        <translation>Das ist kein öffentlicher SSH-Schlüssel. Fügen Sie den Inhalt der Datei mit der Endung .pub ein, etwa „ssh-ed25519 AAAA…“.</translation>
    </message>
    <message>
        <source>This key is cut off or damaged. Paste the whole line of the .pub file.</source>
        <translation>Dieser Schlüssel ist abgeschnitten oder beschädigt. Fügen Sie die ganze Zeile der .pub-Datei ein.</translation>
    </message>
    <message>
        <source>Treat as a rename to &apos;%1&apos;</source>
        <translation>Als Umbenennung in &apos;%1&apos; behandeln</translation>
    </message>
    <message>
        <source>Request its removal</source>
        <translation>Entfernen anfordern</translation>
    </message>
    <message>
        <source>End the access with `is_enabled: false`</source>
        <translation>Zugang mit `is_enabled: false` beenden</translation>
    </message>
    <message>
        <source>Rename to &apos;%1&apos;</source>
        <translation>In „%1“ umbenennen</translation>
    </message>
    <message>
        <source>Write `state: s3`</source>
        <translation>`state: s3` eintragen</translation>
    </message>
    <message>
        <source>Write them as a list</source>
        <translation>Als Liste schreiben</translation>
    </message>
    <message>
        <source>Turn on backups</source>
        <translation>Backups einschalten</translation>
    </message>
    <message>
        <source>%1 cannot be reverted by itself. Undo the edit, or write the applied value: %2</source>
        <translation>%1 lässt sich nicht einzeln zurücknehmen. Machen Sie die Änderung rückgängig, oder tragen Sie den angewendeten Wert ein: %2</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; was not found in this account and region. If it was terminated, `%2` launches it again with its storages, and `%3` removes it. Then apply.</source>
        <translation>Die Instanz „%1“ wurde in diesem Konto und dieser Region nicht gefunden. Wenn sie beendet wurde, erstellt `%2` sie mit ihren Speichern neu, und `%3` entfernt sie. Wenden Sie danach an.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; was not found in this account and region.</source>
        <translation>Der Speicher „%1“ wurde in diesem Konto und dieser Region nicht gefunden.</translation>
    </message>
    <message>
        <source>`%1` restores it from its newest snapshot, %2.</source>
        <translation>`%1` stellt ihn aus seinem neuesten Snapshot %2 wieder her.</translation>
    </message>
    <message>
        <source>If you do not need its data, `%1` creates an empty one, and `%2` removes it.</source>
        <translation>Wenn Sie seine Daten nicht brauchen, erstellt `%1` einen leeren, und `%2` entfernt ihn.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; was not found in this account and region. If it was terminated, replace it, which keeps its storages, or delete it.</source>
        <translation>Die Instanz &apos;%1&apos; wurde in diesem Konto und dieser Region nicht gefunden. Wenn sie beendet wurde, ersetzen Sie sie, wobei ihre Speicher erhalten bleiben, oder löschen Sie sie.</translation>
    </message>
    <message>
        <source>Create it without the data</source>
        <translation>Ohne die Daten anlegen</translation>
    </message>
    <message>
        <source>`lifecycle` applies only to EFS and S3. Remove it.</source>
        <translation>`lifecycle` gilt nur für EFS und S3. Entfernen Sie es.</translation>
    </message>
    <message>
        <source>Use the default zone</source>
        <translation>Standardzone verwenden</translation>
    </message>
    <message>
        <source>`%1` is empty, so its default may not apply. Write a value, or remove the key to get %2.</source>
        <translation>`%1` ist leer, daher gilt der Standardwert womöglich nicht. Schreiben Sie einen Wert, oder entfernen Sie den Schlüssel, um %2 zu erhalten.</translation>
    </message>
    <message>
        <source>This shell blocks logins, but does not revoke the key of &apos;%1&apos;. To end the access, write `is_enabled: false`.</source>
        <translation>Diese Shell verhindert Anmeldungen, widerruft aber nicht den Schlüssel von &apos;%1&apos;. Um den Zugang zu beenden, schreiben Sie `is_enabled: false`.</translation>
    </message>
    <message>
        <source>The project&apos;s state is not where it is now configured, so a plan would create everything again. Migrate the state with the quick fix, unless this is a copy of another project.</source>
        <translation>Der State des Projekts liegt nicht am jetzt eingestellten Ort, daher würde ein Plan alles neu anlegen. Migrieren Sie den State mit der Schnellkorrektur, sofern dies keine Kopie eines anderen Projekts ist.</translation>
    </message>
    <message>
        <source>%1 is not the ID of a snapshot.</source>
        <translation>%1 ist keine Snapshot-ID.</translation>
    </message>
    <message>
        <source>`replaces_volume` needs a volume ID and `snapshot_id`. Remove it, or roll %1 back in State, which writes both.</source>
        <translation>`replaces_volume` braucht eine Volume-ID und `snapshot_id`. Entfernen Sie es, oder setzen Sie %1 auf einen Snapshot zurück, was beides einträgt.</translation>
    </message>
    <message>
        <source>The project&apos;s modules do not support %1. Upgrade them.</source>
        <translation>Die Module des Projekts unterstützen %1 nicht. Aktualisieren Sie sie.</translation>
    </message>
    <message>
        <source>Storage %1 exists already, so `snapshot_id` has no effect. Restore the snapshot as a new storage, or roll this one back.</source>
        <translation>Der Speicher %1 existiert bereits, daher wirkt `snapshot_id` nicht. Stellen Sie den Snapshot als neuen Speicher wieder her, oder setzen Sie diesen zurück.</translation>
    </message>
</context>
<context>
    <name>csis::rules::EffectiveValues</name>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>The project&apos;s default</source>
        <translation>Standard des Projekts</translation>
    </message>
    <message>
        <source>From the overlay %1</source>
        <translation>Aus dem Overlay %1</translation>
    </message>
    <message>
        <source>Implied</source>
        <translation>Implizit</translation>
    </message>
    <message>
        <source>Implied: %1</source>
        <translation>Implizit: %1</translation>
    </message>
    <message>
        <source>From %1 %2</source>
        <translation>Von %1 %2</translation>
    </message>
    <message>
        <source>From the project&apos;s settings</source>
        <translation>Aus den Einstellungen des Projekts</translation>
    </message>
    <message>
        <source>As launched</source>
        <translation>Wie beim Anlegen</translation>
    </message>
    <message>
        <source>%1 GiB, as launched</source>
        <translation>%1 GiB, wie beim Anlegen</translation>
    </message>
    <message>
        <source>The size of the AMI</source>
        <translation>Die Größe des AMI</translation>
    </message>
    <message>
        <source>Everyone in the image&apos;s group has an account</source>
        <translation>Alle in der Gruppe des Images haben ein Konto</translation>
    </message>
    <message>
        <source>On the root volume</source>
        <translation>Auf dem Root-Volume</translation>
    </message>
    <message>
        <source>What the volume type includes</source>
        <translation>Was der Volume-Typ enthält</translation>
    </message>
    <message>
        <source>Implied: its own volume, %1</source>
        <translation>Implizit: ein eigenes Volume, %1</translation>
    </message>
    <message>
        <source>Implied once the account ID is set</source>
        <translation>Implizit, sobald die Konto-ID gesetzt ist</translation>
    </message>
</context>
<context>
    <name>csis::rules::Explain</name>
    <message>
        <source>lifecycle %1 plans root %2, asks the gate, and applies it</source>
        <translation>Lebenszyklus %1 plant Root-Modul %2, fragt das Gate und wendet an</translation>
    </message>
    <message>
        <source>root %1 reads the state of %2, which must be applied before</source>
        <translation>Wurzel %1 liest den Zustand von %2, die vorher angewendet sein muss</translation>
    </message>
    <message>
        <source>lifecycle %1 plans root %2 and asks the gate; it may not apply, see `config:`</source>
        <translation>Lebenszyklus %1 plant Root-Modul %2 und fragt das Gate; anwenden darf er nicht, siehe `config:`</translation>
    </message>
</context>
<context>
    <name>csis::rules::KeyWording</name>
    <message>
        <source>This key is not needed in csis.yaml. Remove it.</source>
        <translation>Dieser Schlüssel wird in csis.yaml nicht gebraucht. Entfernen Sie ihn.</translation>
    </message>
    <message>
        <source>`ignore_tags` covers a tag that this project sets. Use a longer prefix, or other keys.</source>
        <translation>`ignore_tags` erfasst ein Tag, das dieses Projekt setzt. Verwenden Sie ein längeres Präfix oder andere Schlüssel.</translation>
    </message>
    <message>
        <source>Members&apos; policies need this tag. Remove the key, or also write `member_tags: false`.</source>
        <translation>Die Richtlinien der Mitglieder brauchen dieses Tag. Entfernen Sie den Schlüssel, oder schreiben Sie auch `member_tags: false`.</translation>
    </message>
    <message>
        <source>Each user needs a different `uid` of at least 1024. Write another, or remove the key.</source>
        <translation>Jeder Benutzer braucht eine eigene `uid` ab 1024. Schreiben Sie eine andere, oder entfernen Sie den Schlüssel.</translation>
    </message>
    <message>
        <source>A user&apos;s name starts with a letter or _, and has up to 32 of a to z, digits and . _ -</source>
        <translation>Ein Benutzername beginnt mit einem Buchstaben oder _ und hat bis zu 32 Zeichen aus a bis z, Ziffern und . _ -</translation>
    </message>
    <message>
        <source>Not all standard images can be baked. Remove `bake_images`, or convert the project to separate files and declare your own.</source>
        <translation>Nicht alle Standard-Images lassen sich bauen. Entfernen Sie `bake_images`, oder wandeln Sie das Projekt in einzelne Dateien um und deklarieren Sie eigene.</translation>
    </message>
    <message>
        <source>`image` needs a name, such as linux.</source>
        <translation>`image` braucht einen Namen, etwa linux.</translation>
    </message>
    <message>
        <source>`machine_type` is empty. Write a type such as t3.large, or remove the key.</source>
        <translation>`machine_type` ist leer. Schreiben Sie einen Typ wie t3.large, oder entfernen Sie den Schlüssel.</translation>
    </message>
    <message>
        <source>`mount_point` is empty. Write a path such as /data, or remove the key.</source>
        <translation>`mount_point` ist leer. Schreiben Sie einen Pfad wie /data, oder entfernen Sie den Schlüssel.</translation>
    </message>
    <message>
        <source>Each entry needs a name. Begin it with `- name:`.</source>
        <translation>Jeder Eintrag braucht einen Namen. Beginnen Sie ihn mit `- name:`.</translation>
    </message>
    <message>
        <source>With the project&apos;s own group, these exceed AWS&apos;s default quota of five. Remove one, or raise the quota.</source>
        <translation>Mit der eigenen Gruppe des Projekts überschreiten diese das AWS-Standardkontingent von fünf. Entfernen Sie eine, oder erhöhen Sie das Kontingent.</translation>
    </message>
    <message>
        <source>A name cannot contain a slash or a backslash.</source>
        <translation>Ein Name darf weder Schrägstrich noch Backslash enthalten.</translation>
    </message>
    <message>
        <source>This name is empty or reserved. Write another.</source>
        <translation>Dieser Name ist leer oder reserviert. Schreiben Sie einen anderen.</translation>
    </message>
    <message>
        <source>`network` needs the `subnet_id` of a subnet in that VPC. Add it, or remove `network`.</source>
        <translation>`network` braucht die `subnet_id` eines Subnetzes in dieser VPC. Ergänzen Sie sie, oder entfernen Sie `network`.</translation>
    </message>
    <message>
        <source>`security_groups` can have five entries at most.</source>
        <translation>`security_groups` darf höchstens fünf Einträge haben.</translation>
    </message>
    <message>
        <source>`min_size` has no effect. Set the `size` of the storage instead.</source>
        <translation>`min_size` hat keine Wirkung. Setzen Sie stattdessen `size` beim Speicher.</translation>
    </message>
    <message>
        <source>The instances need `use_state_backends` to find their storages. Remove the key.</source>
        <translation>Die Instanzen brauchen `use_state_backends`, um ihre Speicher zu finden. Entfernen Sie den Schlüssel.</translation>
    </message>
    <message>
        <source>With this value, no mount target is created for it. Write `attached`, or remove the key.</source>
        <translation>Mit diesem Wert wird dafür kein Mount-Ziel angelegt. Schreiben Sie `attached`, oder entfernen Sie den Schlüssel.</translation>
    </message>
    <message>
        <source>With no `groups`, no instance can attach it. Remove the key.</source>
        <translation>Ohne `groups` kann keine Instanz ihn einbinden. Entfernen Sie den Schlüssel.</translation>
    </message>
</context>
<context>
    <name>csis::rules::ModuleCopyText</name>
    <message>
        <source>The project&apos;s modules do not support `%1`, which %2 uses. Upgrade them.</source>
        <translation>Die Module des Projekts unterstützen `%1` nicht, das %2 verwendet. Aktualisieren Sie sie.</translation>
    </message>
    <message>
        <source>The project&apos;s modules are from an earlier version, and create unencrypted root volumes. Upgrading them replaces nothing.</source>
        <translation>Die Module des Projekts stammen aus einer früheren Version und erstellen unverschlüsselte Root-Volumes. Ihre Aktualisierung ersetzt nichts.</translation>
    </message>
    <message>
        <source>The project&apos;s modules cannot publish the accounts of %1, so a removed user keeps access while it is stopped. Upgrade the modules.</source>
        <translation>Die Module des Projekts können die Konten von %1 nicht veröffentlichen. Daher behält ein entfernter Benutzer den Zugang, solange die Instanz gestoppt ist. Aktualisieren Sie die Module.</translation>
    </message>
</context>
<context>
    <name>csis::rules::NameHint</name>
    <message>
        <source>&apos;%1&apos; cannot be a host name, which has up to 59 letters, digits and inner hyphens.</source>
        <translation>&apos;%1&apos; kann kein Hostname sein. Erlaubt sind bis zu 59 Buchstaben, Ziffern und Bindestriche im Inneren.</translation>
    </message>
    <message>
        <source>%1 Write %2.</source>
        <translation>%1 Schreiben Sie %2.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a zone of %2. Write a name such as %2a or %2b.</source>
        <translation>&apos;%1&apos; ist keine Zone von %2. Schreiben Sie einen Namen wie %2a oder %2b.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a zone of %2. Write %3.</source>
        <translation>&apos;%1&apos; ist keine Zone von %2. Schreiben Sie %3.</translation>
    </message>
    <message>
        <source>Write %1</source>
        <translation>%1 schreiben</translation>
    </message>
</context>
<context>
    <name>csis::rules::ValueChecker</name>
    <message>
        <source>Linux reserves this `uid`. Choose one from 1024 to 60000.</source>
        <translation>Linux reserviert diese `uid`. Wählen Sie eine von 1024 bis 60000.</translation>
    </message>
    <message>
        <source>The AWS provider rejects this volume type. Write io2.</source>
        <translation>Der AWS-Provider lehnt diesen Volume-Typ ab. Schreiben Sie io2.</translation>
    </message>
    <message>
        <source>This ID is cut off. Copy all 8 or 17 characters after the hyphen from the AWS console.</source>
        <translation>Diese ID ist abgeschnitten. Kopieren Sie alle 8 oder 17 Zeichen nach dem Bindestrich aus der AWS-Konsole.</translation>
    </message>
    <message>
        <source>`access` grants directories, not single files. Name the file&apos;s directory, or end a directory&apos;s name with a slash.</source>
        <translation>`access` gibt Verzeichnisse frei, keine einzelnen Dateien. Nennen Sie das Verzeichnis der Datei, oder beenden Sie einen Verzeichnisnamen mit einem Schrägstrich.</translation>
    </message>
    <message>
        <source>Runs overwrite files in this directory. Name one that holds nothing else, or remove the key.</source>
        <translation>Läufe überschreiben Dateien in diesem Verzeichnis. Nennen Sie eines, das nichts anderes enthält, oder entfernen Sie den Schlüssel.</translation>
    </message>
    <message>
        <source>A run cannot take less than 0 minutes. Write a number such as 30.</source>
        <translation>Ein Lauf kann nicht weniger als 0 Minuten dauern. Schreiben Sie eine Zahl wie 30.</translation>
    </message>
    <message>
        <source>Nothing can be encrypted for this recipient. Paste a whole public key, which begins with age1.</source>
        <translation>Für diesen Empfänger lässt sich nichts verschlüsseln. Fügen Sie einen ganzen öffentlichen Schlüssel ein; er beginnt mit age1.</translation>
    </message>
    <message>
        <source>With this value, `%1` lets nothing be applied. Write true or false.</source>
        <translation>Mit diesem Wert lässt `%1` nichts anwenden. Schreiben Sie true oder false.</translation>
    </message>
    <message>
        <source>The image does not fit on this volume. Write at least %1 GiB.</source>
        <translation>Das Image passt nicht auf dieses Volume. Schreiben Sie mindestens %1 GiB.</translation>
    </message>
    <message>
        <source>An ephemeral instance is meant to be destroyed in the same run. Remove `protect` or `ephemeral`.</source>
        <translation>Eine kurzlebige Instanz soll im selben Lauf gelöscht werden. Entfernen Sie `protect` oder `ephemeral`.</translation>
    </message>
    <message>
        <source>`home` is empty, so a replacement loses the home directories. Remove the key, or write `none` if you want that.</source>
        <translation>`home` ist leer, daher gehen die Home-Verzeichnisse beim Ersetzen verloren. Entfernen Sie den Schlüssel, oder schreiben Sie `none`, wenn Sie das möchten.</translation>
    </message>
    <message>
        <source>A bucket cannot hold the home directories of &apos;%1&apos;. Use `ebs` or `efs`.</source>
        <translation>Ein Bucket kann die Home-Verzeichnisse von &apos;%1&apos; nicht aufnehmen. Verwenden Sie `ebs` oder `efs`.</translation>
    </message>
    <message>
        <source>`time_zone` is empty. Write a name such as Europe/Berlin or UTC.</source>
        <translation>`time_zone` ist leer. Schreiben Sie einen Namen wie Europe/Berlin oder UTC.</translation>
    </message>
    <message>
        <source>This stops it the next morning. Add pm for the same day, or am if you mean the morning.</source>
        <translation>Das stoppt sie am nächsten Morgen. Ergänzen Sie pm für denselben Tag oder am, wenn Sie den Morgen meinen.</translation>
    </message>
    <message>
        <source>`id` is empty, so no tag tells this project&apos;s resources from others. Write a name such as lab.</source>
        <translation>`id` ist leer, daher unterscheidet kein Tag die Ressourcen dieses Projekts von anderen. Schreiben Sie einen Namen wie lab.</translation>
    </message>
    <message>
        <source>`%1` becomes part of names in AWS, which allow only a to z, digits and hyphens.</source>
        <translation>`%1` wird Teil von Namen in AWS, die nur a bis z, Ziffern und Bindestriche erlauben.</translation>
    </message>
    <message>
        <source>%1 Write %2.</source>
        <translation>%1 Schreiben Sie %2.</translation>
    </message>
    <message>
        <source>Write %1</source>
        <translation>%1 schreiben</translation>
    </message>
    <message>
        <source>The # starts a comment, so the number is not part of the tag. Remove the #.</source>
        <translation>Das # beginnt einen Kommentar, daher gehört die Zahl nicht zum Tag. Entfernen Sie das #.</translation>
    </message>
</context>
<context>
    <name>csis::rules::ZoneText</name>
    <message>
        <source>&apos;%1&apos; cannot be in %2, because the project&apos;s subnet is in %3. Remove its `availability_zone`.</source>
        <translation>&apos;%1&apos; kann nicht in %2 liegen, weil das Subnetz des Projekts in %3 liegt. Entfernen Sie dort `availability_zone`.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is in %2, so it cannot attach &apos;%3&apos;, which is in %4. Give both the same `availability_zone`.</source>
        <translation>&apos;%1&apos; liegt in %2 und kann daher &apos;%3&apos; in %4 nicht einbinden. Geben Sie beiden dieselbe `availability_zone`.</translation>
    </message>
</context>
<context>
    <name>csis::run</name>
    <message>
        <source>Sandbox</source>
        <translation>Sandbox</translation>
    </message>
    <message>
        <source>Cloud</source>
        <translation>Cloud</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>done</source>
        <translation>fertig</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>blockiert</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>übersprungen</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
</context>
<context>
    <name>csis::run::ApprovalBar</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message>
        <source>Apply the changes in %1 to the sandbox?</source>
        <translation>Die Änderungen in %1 auf die Sandbox anwenden?</translation>
    </message>
    <message>
        <source>Apply the changes in %1 to AWS (%2)?</source>
        <translation>Die Änderungen in %1 auf AWS (%2) anwenden?</translation>
    </message>
    <message>
        <source>This plan is out of date and cannot be applied.</source>
        <translation>Dieser Plan ist veraltet und kann nicht angewendet werden.</translation>
    </message>
    <message>
        <source>Plan again</source>
        <translation>Erneut planen</translation>
    </message>
    <message>
        <source>this project</source>
        <translation>diesem Projekt</translation>
    </message>
    <message>
        <source>Delete everything that is listed above from the sandbox?</source>
        <translation>Alles oben Aufgeführte aus der Sandbox löschen?</translation>
    </message>
    <message>
        <source>Delete everything that is listed above from AWS (%1)?</source>
        <translation>Alles oben Aufgeführte aus AWS (%1) löschen?</translation>
    </message>
    <message>
        <source>Delete everything</source>
        <translation>Alles löschen</translation>
    </message>
    <message>
        <source>Studio asks again if a later plan goes beyond this summary.</source>
        <translation>Studio fragt erneut, wenn ein späterer Plan über diese Zusammenfassung hinausgeht.</translation>
    </message>
    <message>
        <source>Revoke access</source>
        <translation>Zugang entziehen</translation>
    </message>
    <message>
        <source>This destroys data.</source>
        <translation>Dabei gehen Daten verloren.</translation>
    </message>
    <message>
        <source>This widens access.</source>
        <translation>Das erweitert den Zugriff.</translation>
    </message>
    <message>
        <source>You can apply once the gate has passed.</source>
        <translation>Sie können anwenden, sobald das Gate bestanden ist.</translation>
    </message>
    <message>
        <source>Apply these changes to the sandbox?</source>
        <translation>Diese Änderungen auf die Sandbox anwenden?</translation>
    </message>
    <message>
        <source>Apply these changes to AWS (%1)?</source>
        <translation>Diese Änderungen auf AWS anwenden (%1)?</translation>
    </message>
</context>
<context>
    <name>csis::run::CompareWindow</name>
    <message>
        <source>–</source>
        <translation>–</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>übersprungen</translation>
    </message>
    <message>
        <source>not run</source>
        <translation>nicht gelaufen</translation>
    </message>
    <message>
        <source>%1, exit %2</source>
        <translation>%1, Code %2</translation>
    </message>
    <message>
        <source>Two runs</source>
        <translation>Zwei Läufe</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>Two runs side by side</source>
        <translation>Zwei Läufe nebeneinander</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Target</source>
        <translation>Ziel</translation>
    </message>
    <message>
        <source>Lifecycles</source>
        <translation>Lebenszyklen</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Plans and gates</source>
        <translation>Pläne und Prüfungen</translation>
    </message>
    <message>
        <source>%1: plan</source>
        <translation>%1: Plan</translation>
    </message>
    <message>
        <source>%1: gate</source>
        <translation>%1: Gate</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
</context>
<context>
    <name>csis::run::HistoryView</name>
    <message>
        <source>today %1</source>
        <translation>heute %1</translation>
    </message>
    <message>
        <source>yesterday %1</source>
        <translation>gestern %1</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>gut</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>Open its folder</source>
        <translation>Seinen Ordner öffnen</translation>
    </message>
    <message>
        <source>%1 · %2 · %3 · %4</source>
        <translation>%1 · %2 · %3 · %4</translation>
    </message>
    <message numerus="yes">
        <source>%n run(s)</source>
        <translation>
            <numerusform>%n Lauf</numerusform>
            <numerusform>%n Läufe</numerusform>
        </translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>blocked by the gate</source>
        <translation>vom Gate blockiert</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>abgebrochen</translation>
    </message>
    <message>
        <source>interrupted</source>
        <translation>unterbrochen</translation>
    </message>
    <message>
        <source>Runs of this project, newest first</source>
        <translation>Läufe dieses Projekts, neueste zuerst</translation>
    </message>
    <message>
        <source>Run again</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Compare the two selected runs</source>
        <translation>Die beiden gewählten Läufe vergleichen</translation>
    </message>
</context>
<context>
    <name>csis::run::PlannedRun</name>
    <message>
        <source>Write the generated files</source>
        <translation>Die erzeugten Dateien schreiben</translation>
    </message>
    <message>
        <source>Removes files left in the working directory by an earlier run.</source>
        <translation>Entfernt Dateien eines früheren Laufs aus dem Arbeitsverzeichnis.</translation>
    </message>
    <message>
        <source>Initializes providers, modules and the state backend. No resource is changed.</source>
        <translation>Initialisiert Provider, Module und das Backend. Keine Ressource wird geändert.</translation>
    </message>
    <message>
        <source>Computes the changes and saves the plan. Only this saved plan can be applied.</source>
        <translation>Berechnet die Änderungen und speichert den Plan. Nur dieser Plan lässt sich anwenden.</translation>
    </message>
    <message>
        <source>Evaluates every planned change, and blocks deletions that you did not request.</source>
        <translation>Wertet jede geplante Änderung aus und blockiert Löschungen, die Sie nicht angefordert haben.</translation>
    </message>
    <message>
        <source>Checks that this root module may be applied and that its plan is the one that passed the gate.</source>
        <translation>Prüft, ob dieses Root-Modul angewendet werden darf und genau dieser Plan das Gate bestanden hat.</translation>
    </message>
    <message>
        <source>Applies the plan that passed the gate.</source>
        <translation>Wendet den Plan an, der das Gate bestanden hat.</translation>
    </message>
    <message>
        <source>Unmounts a storage before it is detached.</source>
        <translation>Hängt einen Speicher vor dem Trennen aus.</translation>
    </message>
    <message>
        <source>Saves or restores a storage&apos;s data when its state changes.</source>
        <translation>Sichert die Daten eines Speichers oder stellt sie wieder her, wenn sich sein Zustand ändert.</translation>
    </message>
    <message>
        <source>Writes the files shown under All files. All later steps use them.</source>
        <translation>Schreibt die Dateien aus „Dateien“. Alle weiteren Schritte verwenden sie.</translation>
    </message>
    <message>
        <source>Runs after %1 because it reads that state.</source>
        <translation>Läuft nach %1, weil es dessen Zustand liest.</translation>
    </message>
</context>
<context>
    <name>csis::run::ReviewCards</name>
    <message>
        <source>(none)</source>
        <translation>(nicht gesetzt)</translation>
    </message>
    <message>
        <source>forces replacement</source>
        <translation>erzwingt Ersetzung</translation>
    </message>
    <message>
        <source>Review of the run</source>
        <translation>Übersicht des Laufs</translation>
    </message>
    <message>
        <source>Show more (%1 of %2 shown)</source>
        <translation>Mehr anzeigen (%1 von %2 angezeigt)</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
    <message>
        <source>Applied</source>
        <translation>Angewendet</translation>
    </message>
    <message>
        <source>Destroys data</source>
        <translation>Löscht Daten</translation>
    </message>
    <message>
        <source>Attribute changes of %1</source>
        <translation>Attributänderungen von %1</translation>
    </message>
    <message>
        <source>1 resource</source>
        <translation>1 Ressource</translation>
    </message>
    <message>
        <source>%1 resources</source>
        <translation>%1 Ressourcen</translation>
    </message>
    <message>
        <source>Show or hide the attributes of %1</source>
        <translation>Attribute von %1 ein- oder ausblenden</translation>
    </message>
    <message>
        <source>Drift: changed outside this project</source>
        <translation>Abweichungen: außerhalb dieses Projekts geändert</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>Gelöscht</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>Geändert</translation>
    </message>
    <message>
        <source>%1 of %2 done</source>
        <translation>%1 von %2 fertig</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Hinweise</translation>
    </message>
    <message>
        <source>The filter hides %1 of %2 items.</source>
        <translation>Der Filter blendet %1 von %2 Einträgen aus.</translation>
    </message>
    <message>
        <source>Gate details</source>
        <translation>Gate-Details</translation>
    </message>
    <message>
        <source>Show in State</source>
        <translation>Unter Zustand zeigen</translation>
    </message>
    <message>
        <source>Connect from State</source>
        <translation>Unter Zustand verbinden</translation>
    </message>
    <message>
        <source>What is deleted</source>
        <translation>Was gelöscht wird</translation>
    </message>
    <message>
        <source>Plan details</source>
        <translation>Details des Plans</translation>
    </message>
    <message>
        <source>Deleted without a copy</source>
        <translation>Wird ohne Kopie gelöscht</translation>
    </message>
    <message>
        <source>The rest</source>
        <translation>Das Übrige</translation>
    </message>
    <message>
        <source>New since your approval</source>
        <translation>Neu seit Ihrer Freigabe</translation>
    </message>
    <message>
        <source>Not in effect</source>
        <translation>Nicht wirksam</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Nicht geprüft</translation>
    </message>
    <message>
        <source>This project needs something that the account lacks</source>
        <translation>Dieses Projekt braucht etwas, das dem Konto fehlt</translation>
    </message>
    <message>
        <source>The gate checks each plan before it is applied.</source>
        <translation>Das Gate prüft jeden Plan, bevor er angewendet wird.</translation>
    </message>
    <message>
        <source>Show the log</source>
        <translation>Protokoll anzeigen</translation>
    </message>
</context>
<context>
    <name>csis::run::ReviewPanel</name>
    <message>
        <source>Plan and apply…</source>
        <translation>Planen und anwenden …</translation>
    </message>
    <message>
        <source>Nothing to review yet</source>
        <translation>Noch nichts zu prüfen</translation>
    </message>
    <message>
        <source>A plan lists every change here. You decide whether to apply it.</source>
        <translation>Ein Plan listet hier jede Änderung auf. Sie entscheiden, ob er angewendet wird.</translation>
    </message>
    <message>
        <source>Progress of the run</source>
        <translation>Fortschritt des Laufs</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>Copy as Markdown</source>
        <translation>Als Markdown kopieren</translation>
    </message>
    <message>
        <source>Save as Markdown…</source>
        <translation>Als Markdown speichern …</translation>
    </message>
    <message>
        <source>Filter by name or address</source>
        <translation>Nach Name oder Adresse filtern</translation>
    </message>
    <message>
        <source>Filter the changes</source>
        <translation>Änderungen filtern</translation>
    </message>
    <message>
        <source>Nothing was touched.</source>
        <translation>Es wurde nichts verändert.</translation>
    </message>
    <message>
        <source>Estimating the cost…</source>
        <translation>Kosten werden geschätzt…</translation>
    </message>
</context>
<context>
    <name>csis::run::RunFollower</name>
    <message>
        <source>cs-image-system uses protocol version %1, but Studio supports version %2. Update Studio.</source>
        <translation>cs-image-system verwendet Protokollversion %1, Studio unterstützt aber Version %2. Aktualisieren Sie Studio.</translation>
    </message>
    <message>
        <source>Stop: waiting for OpenTofu/Terraform to finish and release its locks</source>
        <translation>Stopp: warte, bis OpenTofu/Terraform fertig ist und seine Sperren freigibt</translation>
    </message>
    <message>
        <source>Stop: sent the terminate signal</source>
        <translation>Stopp: Signal zum Beenden gesendet</translation>
    </message>
    <message>
        <source>Stop: killed the run</source>
        <translation>Stopp: Lauf zwangsweise beendet</translation>
    </message>
</context>
<context>
    <name>csis::run::RunModel</name>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
</context>
<context>
    <name>csis::run::RunName</name>
    <message>
        <source>Account preparation</source>
        <translation>Vorbereitung des Kontos</translation>
    </message>
    <message>
        <source>Bake images</source>
        <translation>Images bauen</translation>
    </message>
    <message>
        <source>Dry run</source>
        <translation>Probelauf</translation>
    </message>
    <message numerus="yes">
        <source>%n item(s)</source>
        <translation>
            <numerusform>%n Eintrag</numerusform>
            <numerusform>%n Einträge</numerusform>
        </translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Planen</translation>
    </message>
    <message>
        <source>Plan: %1</source>
        <translation>Plan: %1</translation>
    </message>
    <message>
        <source>Delete everything</source>
        <translation>Alles löschen</translation>
    </message>
</context>
<context>
    <name>csis::run::RunView</name>
    <message>
        <source>create %1</source>
        <translation>anlegen %1</translation>
    </message>
    <message>
        <source>change %1</source>
        <translation>ändern %1</translation>
    </message>
    <message>
        <source>replace %1</source>
        <translation>ersetzen %1</translation>
    </message>
    <message>
        <source>destroy %1</source>
        <translation>zerstören %1</translation>
    </message>
    <message>
        <source>Steps of the run</source>
        <translation>Schritte des Laufs</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>starting…</source>
        <translation>startet …</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>beendet</translation>
    </message>
    <message>
        <source>%1 of %2 steps</source>
        <translation>%1 von %2 Schritten</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>stopped by you</source>
        <translation>von Ihnen gestoppt</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>fertig</translation>
    </message>
    <message>
        <source>%1 · about %2 left</source>
        <translation>%1 · noch etwa %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>What a run would do</source>
        <translation>Was ein Lauf tun würde</translation>
    </message>
    <message>
        <source>Command of this step</source>
        <translation>Befehl dieses Schritts</translation>
    </message>
    <message>
        <source>What will run</source>
        <translation>Was laufen wird</translation>
    </message>
    <message>
        <source>Run status</source>
        <translation>Status des Laufs</translation>
    </message>
    <message>
        <source>Select a step to see its command and purpose. Its log appears here once it runs.</source>
        <translation>Wählen Sie einen Schritt, um Befehl und Zweck zu sehen. Sein Protokoll erscheint hier, sobald er läuft.</translation>
    </message>
    <message>
        <source>Purpose of this step</source>
        <translation>Zweck dieses Schritts</translation>
    </message>
    <message>
        <source>Views of the run</source>
        <translation>Ansichten des Laufs</translation>
    </message>
    <message>
        <source>Steps and logs</source>
        <translation>Schritte und Protokolle</translation>
    </message>
    <message>
        <source>Show the steps and commands of the next run</source>
        <translation>Schritte und Befehle des nächsten Laufs anzeigen</translation>
    </message>
    <message>
        <source>stopping, waiting for locks to be released…</source>
        <translation>stoppt, wartet auf Freigabe der Sperren …</translation>
    </message>
    <message>
        <source>terminating…</source>
        <translation>wird beendet …</translation>
    </message>
    <message>
        <source>%1 · waiting for approval where it was started</source>
        <translation>%1 · wartet dort auf Genehmigung, wo er gestartet wurde</translation>
    </message>
    <message>
        <source>waiting for your approval</source>
        <translation>wartet auf Ihre Genehmigung</translation>
    </message>
    <message>
        <source>%1 · almost done</source>
        <translation>%1 · fast fertig</translation>
    </message>
    <message>
        <source>unsupported protocol version %1</source>
        <translation>nicht unterstützte Protokollversion %1</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>abgebrochen</translation>
    </message>
    <message>
        <source>interrupted</source>
        <translation>unterbrochen</translation>
    </message>
    <message>
        <source>Include:</source>
        <translation>Einbeziehen:</translation>
    </message>
    <message>
        <source>All steps</source>
        <translation>Alle Schritte</translation>
    </message>
    <message>
        <source>needs a decision</source>
        <translation>braucht eine Entscheidung</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>Identity provider</source>
        <translation>Identitätsanbieter</translation>
    </message>
    <message>
        <source>Storages</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Base images</source>
        <translation>Basis-Images</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>Instanzen</translation>
    </message>
</context>
<context>
    <name>csis::run::SummaryCard</name>
    <message>
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugang</translation>
    </message>
    <message>
        <source>If it were applied: %1</source>
        <translation>Falls es angewendet würde: %1</translation>
    </message>
    <message>
        <source>other usage charges</source>
        <translation>andere Nutzungskosten</translation>
    </message>
    <message>
        <source>usage charges end</source>
        <translation>Nutzungskosten entfallen</translation>
    </message>
    <message>
        <source>a price is unknown</source>
        <translation>ein Preis ist unbekannt</translation>
    </message>
    <message>
        <source>Tags and access</source>
        <translation>Tags und Zugang</translation>
    </message>
    <message>
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message>
        <source>Once everything is applied:</source>
        <translation>Sobald alles angewendet ist:</translation>
    </message>
</context>
<context>
    <name>csis::run::TargetStrip</name>
    <message>
        <source>Target: %1</source>
        <translation>Ziel: %1</translation>
    </message>
    <message>
        <source>Runs go to the sandbox on this computer. No real cloud is touched.</source>
        <translation>Läufe gehen in die Sandbox auf diesem Rechner. Keine echte Cloud wird berührt.</translation>
    </message>
    <message>
        <source>Runs go to the real cloud.</source>
        <translation>Läufe gehen in die echte Cloud.</translation>
    </message>
</context>
<context>
    <name>csis::runs</name>
    <message>
        <source>apply-check: %1; refusing to apply</source>
        <translation>apply-check: %1; das Anwenden wird verweigert</translation>
    </message>
    <message>
        <source>apply-check: the configuration in %1 cannot be read; refusing to apply</source>
        <translation>apply-check: die Konfiguration in %1 kann nicht gelesen werden; das Anwenden wird verweigert</translation>
    </message>
    <message>
        <source>%1 is ignored by its repository and not committed</source>
        <translation>%1 wird von seinem Repository übergangen und kommt nicht in den Commit</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>%1 kann nicht geschrieben werden: %2</translation>
    </message>
    <message>
        <source>%1 is too large for a plan</source>
        <translation>%1 ist zu groß für einen Plan</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>%1 kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>%1 kann nicht geschrieben werden</translation>
    </message>
    <message>
        <source>the backend file &apos;%1&apos; of workspace &apos;%2&apos; is not in %3</source>
        <translation>die Zustandsdatei „%1“ des Arbeitsbereichs „%2“ ist nicht in %3</translation>
    </message>
    <message>
        <source>no location is recorded for workspace &apos;%1&apos;, so there is nothing to move from</source>
        <translation>für den Arbeitsbereich „%1“ ist kein Ort verzeichnet, also gibt es nichts, von wo er umzieht</translation>
    </message>
    <message>
        <source>no place</source>
        <translation>kein Ort</translation>
    </message>
    <message>
        <source>the new location %1 cannot be read: %2</source>
        <translation>der neue Ort %1 kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>the old location %1 cannot be read: %2</source>
        <translation>der alte Ort %1 kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>serial %1 of %2 is kept in %3</source>
        <translation>Stand %1 von %2 ist in %3 aufbewahrt</translation>
    </message>
    <message>
        <source>workspace &apos;%1&apos; is already moved: %2 holds its state</source>
        <translation>Arbeitsbereich „%1“ ist schon umgezogen: %2 enthält seinen Zustand</translation>
    </message>
    <message>
        <source>warning: %1 holds no state; only the binding of workspace &apos;%2&apos; moves</source>
        <translation>Warnung: %1 enthält keinen Zustand; nur die Bindung des Arbeitsbereichs „%2“ zieht um</translation>
    </message>
    <message>
        <source>workspace &apos;%1&apos; moves from %2 to %3</source>
        <translation>Arbeitsbereich „%1“ zieht von %2 nach %3</translation>
    </message>
    <message>
        <source>workspace &apos;%1&apos; keeps its state at %2</source>
        <translation>Arbeitsbereich „%1“ hält seinen Zustand in %2</translation>
    </message>
    <message>
        <source>kept: serial %1, %2 resource(s), %3</source>
        <translation>aufbewahrt: Stand %1, %2 Ressource(n), %3</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>account %1</source>
        <translation>Konto %1</translation>
    </message>
    <message>
        <source>profile %1</source>
        <translation>Profil %1</translation>
    </message>
    <message>
        <source>Target: cloud, %1</source>
        <translation>Ziel: Cloud, %1</translation>
    </message>
    <message>
        <source>no account named</source>
        <translation>kein Konto genannt</translation>
    </message>
    <message>
        <source>Target: sandbox, no real cloud</source>
        <translation>Ziel: Sandbox, keine echte Cloud</translation>
    </message>
    <message>
        <source>Target: sandbox, no real cloud (%1)</source>
        <translation>Ziel: Sandbox, keine echte Cloud (%1)</translation>
    </message>
    <message>
        <source>unmount of %1 on %2 confirmed by %3</source>
        <translation>Aushängen von %1 auf %2 bestätigt von %3</translation>
    </message>
    <message>
        <source>unmount of %1 on %2 was confirmed by %3 at %4</source>
        <translation>Aushängen von %1 auf %2 wurde von %3 bestätigt, %4</translation>
    </message>
    <message>
        <source>unmount: %1 cannot be removed</source>
        <translation>unmount: %1 kann nicht entfernt werden</translation>
    </message>
    <message>
        <source>unmounted %1 on %2</source>
        <translation>%1 auf %2 ausgehängt</translation>
    </message>
    <message>
        <source>verify %1: SKIPPED -- the instance is stopped; nothing is recorded</source>
        <translation>verify %1: ÜBERSPRUNGEN -- die Instanz ist gestoppt; nichts wird aufgezeichnet</translation>
    </message>
    <message>
        <source>verify: no verification of instance &apos;%1&apos; is recorded</source>
        <translation>verify: keine Überprüfung der Instanz &apos;%1&apos; ist verzeichnet</translation>
    </message>
    <message>
        <source>instance %1 was verified at %2</source>
        <translation>Instanz %1 wurde überprüft, %2</translation>
    </message>
    <message>
        <source>would dispose %1</source>
        <translation>%1 würde entfernt</translation>
    </message>
    <message>
        <source>disposed %1</source>
        <translation>%1 entfernt</translation>
    </message>
    <message>
        <source>nothing to dispose</source>
        <translation>nichts zu entfernen</translation>
    </message>
    <message>
        <source>Sign in to the right account, or correct the runtime&apos;s profile_name or account_id.</source>
        <translation>Melden Sie sich beim richtigen Konto an oder korrigieren Sie profile_name oder account_id der Laufzeit.</translation>
    </message>
    <message>
        <source>Wrong AWS account: runtime &apos;%1&apos; declares account %2, but the credentials belong to account %3.</source>
        <translation>Falsches AWS-Konto: Laufzeit „%1“ deklariert Konto %2, die Zugangsdaten gehören aber zu Konto %3.</translation>
    </message>
    <message>
        <source>Cannot confirm that the credentials belong to account %1, where &apos;%2&apos; was applied: %3.</source>
        <translation>Es lässt sich nicht bestätigen, dass die Zugangsdaten zu Konto %1 gehören, in dem „%2“ angewendet wurde: %3.</translation>
    </message>
    <message>
        <source>Wrong AWS account: &apos;%1&apos; was applied in account %2, but the credentials belong to account %3.</source>
        <translation>Falsches AWS-Konto: „%1“ wurde in Konto %2 angewendet, die Zugangsdaten gehören aber zu Konto %3.</translation>
    </message>
    <message>
        <source>a file of the root module or of a module it calls changed after the gate. Plan again.</source>
        <translation>eine Datei des Root-Moduls oder eines aufgerufenen Moduls wurde nach dem Gate geändert. Planen Sie erneut.</translation>
    </message>
    <message>
        <source>Another run is still applying %1: %2</source>
        <translation>Ein anderer Lauf wendet %1 noch an: %2</translation>
    </message>
    <message>
        <source>%1: the last apply did not finish. Recording what it completed; this run plans the rest.</source>
        <translation>%1: Das letzte Anwenden wurde nicht abgeschlossen. Das Erreichte wird erfasst; dieser Lauf plant den Rest.</translation>
    </message>
    <message>
        <source>The last apply of %1 could not save its state, and saving it failed again: %2
The only copy is %3. Fix the backend, then run again.</source>
        <translation>Beim letzten Anwenden von %1 ließ sich der Zustand nicht speichern, und auch der neue Versuch schlug fehl: %2
Die einzige Kopie ist %3. Reparieren Sie das Backend und wiederholen Sie den Lauf.</translation>
    </message>
    <message>
        <source>%1: saved the state that the last apply could not write.</source>
        <translation>%1: Der Zustand, der sich beim letzten Anwenden nicht schreiben ließ, ist jetzt gespeichert.</translation>
    </message>
    <message>
        <source>%1: cannot read the state (%2). The next run records the resource IDs.</source>
        <translation>%1: Der Zustand ist nicht lesbar (%2). Der nächste Lauf erfasst die Ressourcen-IDs.</translation>
    </message>
    <message>
        <source>the backend did not accept the new state. It is kept in %1, and the next run saves it.</source>
        <translation>das Backend hat den neuen Zustand nicht angenommen. Er liegt in %1, und der nächste Lauf speichert ihn.</translation>
    </message>
    <message>
        <source>Cannot lock %1. Another bootstrap is running, or the directory is not writable.</source>
        <translation>%1 lässt sich nicht sperren. bootstrap läuft bereits, oder das Verzeichnis ist nicht beschreibbar.</translation>
    </message>
    <message>
        <source>Nothing was applied.</source>
        <translation>Nichts wurde angewendet.</translation>
    </message>
    <message>
        <source>Nothing is missing.</source>
        <translation>Es fehlt nichts.</translation>
    </message>
    <message>
        <source>Not approved; nothing was applied. Use --yes to skip the prompt.</source>
        <translation>Nicht genehmigt; nichts wurde angewendet. --yes überspringt die Rückfrage.</translation>
    </message>
    <message>
        <source>The gate blocked the plan; nothing was applied. The root module is in %1.</source>
        <translation>Das Gate hat den Plan blockiert; nichts wurde angewendet. Das Root-Modul liegt in %1.</translation>
    </message>
    <message>
        <source>The new security group is not visible yet. Run bootstrap again.</source>
        <translation>Die neue Sicherheitsgruppe ist noch nicht sichtbar. Führen Sie bootstrap erneut aus.</translation>
    </message>
    <message>
        <source>Add %1 to addl_security_groups in %2 yourself: %3</source>
        <translation>Tragen Sie %1 selbst unter addl_security_groups in %2 ein: %3</translation>
    </message>
    <message>
        <source>Added %1 to addl_security_groups in %2.</source>
        <translation>%1 wurde unter addl_security_groups in %2 eingetragen.</translation>
    </message>
    <message>
        <source>bootstrap: the sandbox already provides what the project needs; use --target cloud</source>
        <translation>bootstrap: die Sandbox bietet bereits alles, was das Projekt braucht; verwenden Sie --target cloud</translation>
    </message>
    <message>
        <source>bootstrap: select an AWS runtime that has `networking` with --runtime</source>
        <translation>bootstrap: wählen Sie mit --runtime eine AWS-Laufzeit, die `networking` hat</translation>
    </message>
    <message>
        <source>%1 is not in a git repository; nothing is committed</source>
        <translation>%1 liegt in keinem Git-Repository; es wird kein Commit erstellt</translation>
    </message>
    <message>
        <source>--commit: git has no author identity; set user.name and user.email (git config)</source>
        <translation>--commit: git kennt keinen Autor; setzen Sie user.name und user.email (git config)</translation>
    </message>
    <message>
        <source>connect: `%1` is not on PATH; install the AWS CLI and its Session Manager plugin</source>
        <translation>connect: `%1` ist nicht im PATH; installieren Sie die AWS CLI und ihr Session-Manager-Plugin</translation>
    </message>
    <message>
        <source>gate-plan: %1 cannot be written</source>
        <translation>gate-plan: %1 kann nicht geschrieben werden</translation>
    </message>
    <message>
        <source>gate-plan: pass a plan JSON file or --planfile, not both</source>
        <translation>gate-plan: geben Sie eine Plan-JSON-Datei oder --planfile an, nicht beides</translation>
    </message>
    <message>
        <source>%1 changed while the gate was evaluating it</source>
        <translation>%1 wurde während der Auswertung durch das Gate geändert</translation>
    </message>
    <message>
        <source>Cannot resolve the stock image of &apos;%1&apos; (%2): %3</source>
        <translation>Das fertige Image von „%1“ (%2) lässt sich nicht ermitteln: %3</translation>
    </message>
    <message>
        <source>Cannot register %1: %2</source>
        <translation>%1 lässt sich nicht registrieren: %2</translation>
    </message>
    <message>
        <source>image %1 on %2: recorded %3 %4</source>
        <translation>Image %1 in %2: %3 %4 erfasst</translation>
    </message>
    <message>
        <source>Select an AWS runtime of image &apos;%1&apos; with --runtime: %2</source>
        <translation>Wählen Sie mit --runtime eine AWS-Laufzeit von Image „%1“: %2</translation>
    </message>
    <message>
        <source>image %1 is up to date</source>
        <translation>Image %1 ist aktuell</translation>
    </message>
    <message>
        <source>Image &apos;%1&apos; is not declared.</source>
        <translation>Image „%1“ ist nicht deklariert.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a launched instance.</source>
        <translation>„%1“ ist keine gestartete Instanz.</translation>
    </message>
    <message>
        <source>Instance %1 will not be replaced.</source>
        <translation>Instanz %1 wird nicht ersetzt.</translation>
    </message>
    <message>
        <source>The next apply replaces instance %1. Its storages are kept; its root volume, including home directories, is not.</source>
        <translation>Das nächste Anwenden ersetzt Instanz %1. Ihre Speicher bleiben erhalten; ihr Root-Volume samt Home-Verzeichnissen geht verloren.</translation>
    </message>
    <message>
        <source>a build of image &apos;%1&apos;</source>
        <translation>ein Build von Image „%1“</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not declared. Declared %2: %3</source>
        <translation>„%1“ ist nicht deklariert. Deklarierte %2: %3</translation>
    </message>
    <message>
        <source>Meta-state still has a resource named &apos;%1&apos;. Apply its removal first, or choose another name.</source>
        <translation>Der Meta-Zustand enthält noch eine Ressource namens „%1“. Wenden Sie zuerst ihre Entfernung an oder wählen Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>Renamed &apos;%1&apos; to &apos;%2&apos; in %3. The next apply keeps the resource.</source>
        <translation>„%1“ heißt in %3 jetzt „%2“. Beim nächsten Anwenden bleibt die Ressource erhalten.</translation>
    </message>
    <message>
        <source>Cannot rename &apos;%1&apos;: %2</source>
        <translation>„%1“ lässt sich nicht umbenennen: %2</translation>
    </message>
    <message>
        <source>runtime &apos;%1&apos; has no session_mechanism, so its instances cannot be reached</source>
        <translation>Laufzeit „%1“ hat keinen session_mechanism, daher sind ihre Instanzen nicht erreichbar</translation>
    </message>
    <message>
        <source>Cannot write %1</source>
        <translation>%1 kann nicht geschrieben werden</translation>
    </message>
    <message>
        <source>%1 is not applied: the answer was no</source>
        <translation>%1 wird nicht angewendet: die Antwort war nein</translation>
    </message>
    <message>
        <source>%1 was not changed: it cannot be read (%2)</source>
        <translation>%1 wurde nicht geändert: nicht lesbar (%2)</translation>
    </message>
    <message>
        <source>%1 was not changed: %2</source>
        <translation>%1 wurde nicht geändert: %2</translation>
    </message>
    <message>
        <source>already initialized</source>
        <translation>bereits initialisiert</translation>
    </message>
    <message>
        <source>no changes</source>
        <translation>keine Änderungen</translation>
    </message>
    <message>
        <source>%1 is not applied: its plan changed after it passed the gate</source>
        <translation>%1 wird nicht angewendet: der Plan änderte sich, nachdem er das Gate bestanden hatte</translation>
    </message>
    <message>
        <source>%1 is not applied: the configuration changed after it was planned. Plan again.</source>
        <translation>%1 wird nicht angewendet: Die Konfiguration wurde nach dem Planen geändert. Planen Sie erneut.</translation>
    </message>
    <message>
        <source>%1: the plan at the new location shows changes, so the migration is not recorded; the old state is untouched</source>
        <translation>%1: der Plan am neuen Ort zeigt Änderungen, daher wird die Migration nicht erfasst; der alte Zustand ist unverändert</translation>
    </message>
    <message>
        <source>%1 reads the state of %2, which no run has applied yet; apply that first</source>
        <translation>%1 liest den Zustand von %2, das noch kein Lauf angewendet hat; wenden Sie das zuerst an</translation>
    </message>
    <message>
        <source>not applied, because another root module did not succeed</source>
        <translation>nicht angewendet, weil ein anderes Root-Modul nicht erfolgreich war</translation>
    </message>
    <message>
        <source>%1 was applied but not recorded: %2</source>
        <translation>%1 wurde angewendet, aber nicht verzeichnet: %2</translation>
    </message>
    <message>
        <source>Cannot remove the used unmount receipts in %1</source>
        <translation>Die verwendeten Aushängebelege in %1 lassen sich nicht entfernen</translation>
    </message>
    <message>
        <source>%1 can be planned only after applying %2</source>
        <translation>%1 lässt sich erst nach dem Anwenden von %2 planen</translation>
    </message>
    <message>
        <source>waits for %1</source>
        <translation>wartet auf %1</translation>
    </message>
    <message>
        <source>Renamed &apos;%1&apos; to &apos;%2&apos; in meta-state; the resource is kept.</source>
        <translation>„%1“ wurde im Meta-Zustand in „%2“ umbenannt; die Ressource bleibt erhalten.</translation>
    </message>
    <message>
        <source>The credentials of runtime &apos;%1&apos; switched to another AWS account after the plan. Plan again.</source>
        <translation>Die Zugangsdaten der Laufzeit „%1“ haben nach dem Planen zu einem anderen AWS-Konto gewechselt. Planen Sie erneut.</translation>
    </message>
    <message>
        <source>meta-state has no records from sandbox runs.</source>
        <translation>Der Meta-Zustand enthält keine Einträge aus Sandbox-Läufen.</translation>
    </message>
    <message>
        <source>Cannot move %1. Check the permissions of its directory.</source>
        <translation>%1 lässt sich nicht verschieben. Prüfen Sie die Berechtigungen des Verzeichnisses.</translation>
    </message>
    <message>
        <source>Moved the sandbox&apos;s records out of %1. The original files are in %2.</source>
        <translation>Die Einträge der Sandbox wurden aus %1 verschoben. Die Originaldateien liegen in %2.</translation>
    </message>
    <message>
        <source>Side effect: %1</source>
        <translation>Nebenwirkung: %1</translation>
    </message>
    <message>
        <source>Several snapshots are named %1 (%2). A restore uses the newest, and none is deleted.</source>
        <translation>Mehrere Snapshots heißen %1 (%2). Zum Wiederherstellen dient der neueste; keiner wird gelöscht.</translation>
    </message>
    <message>
        <source>No side effects were listed for this plan. Start the runner script from the beginning.</source>
        <translation>Für diesen Plan wurden keine Nebenwirkungen aufgelistet. Starten Sie das Runner-Skript von vorn.</translation>
    </message>
    <message>
        <source>This plan does not need &apos;%1&apos; for %2.</source>
        <translation>Dieser Plan braucht „%1“ für %2 nicht.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is still mounted on %2. Apply instance-image first.</source>
        <translation>Speicher „%1“ ist noch auf %2 eingehängt. Wenden Sie zuerst instance-image an.</translation>
    </message>
    <message>
        <source>Started snapshot %1</source>
        <translation>Snapshot %1 gestartet</translation>
    </message>
    <message>
        <source>The project has no AWS builder named &apos;%1&apos;. Generate the runner script again.</source>
        <translation>Das Projekt hat keinen AWS-Builder namens „%1“. Erzeugen Sie das Runner-Skript neu.</translation>
    </message>
    <message>
        <source>the recorded location has encrypted values; run this in the decrypted working copy (`materialize` prints its path)</source>
        <translation>der erfasste Ort enthält verschlüsselte Werte; führen Sie dies in der entschlüsselten Arbeitskopie aus (`materialize` nennt ihren Pfad)</translation>
    </message>
    <message>
        <source>the configuration binds workspace &apos;%1&apos; to %2 and not to %3; generate again</source>
        <translation>die Konfiguration bindet Workspace „%1“ an %2 und nicht an %3; erzeugen Sie die Dateien neu</translation>
    </message>
    <message>
        <source>the state was not moved because the backup failed: %1</source>
        <translation>der Zustand wurde nicht verschoben, weil die Sicherung fehlschlug: %1</translation>
    </message>
    <message>
        <source>no migration of workspace &apos;%1&apos; is in progress (%2 is missing); run `state-migration begin` first</source>
        <translation>für Workspace „%1“ läuft keine Migration (%2 fehlt); führen Sie zuerst `state-migration begin` aus</translation>
    </message>
    <message>
        <source>%1 belongs to workspace &apos;%2&apos;</source>
        <translation>%1 gehört zu Workspace „%2“</translation>
    </message>
    <message>
        <source>%1 does not contain the migrated state; nothing is recorded, the old state is untouched</source>
        <translation>%1 enthält den migrierten Zustand nicht; nichts wird erfasst, der alte Zustand ist unverändert</translation>
    </message>
    <message>
        <source>its runtime is not declared in this project</source>
        <translation>die Laufzeit ist in diesem Projekt nicht deklariert</translation>
    </message>
    <message>
        <source>runtime &apos;%1&apos; declares account %2, but its credentials belong to account %3; sign in to the declared account</source>
        <translation>Laufzeit „%1“ deklariert Konto %2, ihre Zugangsdaten gehören aber zu Konto %3; melden Sie sich beim deklarierten Konto an</translation>
    </message>
    <message>
        <source>the image was deleted, but these snapshots remain: %1; delete them in the account</source>
        <translation>das Image wurde gelöscht, diese Snapshots bleiben aber: %1; löschen Sie sie im Konto</translation>
    </message>
    <message>
        <source>%1 cannot be created</source>
        <translation>%1 kann nicht erstellt werden</translation>
    </message>
    <message>
        <source>unmount: &apos;%1&apos; and &apos;%2&apos; are not valid instance and storage names</source>
        <translation>unmount: „%1“ und „%2“ sind keine gültigen Instanz- und Speichernamen</translation>
    </message>
    <message>
        <source>a bucket is not mounted: %1 needs no unmount for %2</source>
        <translation>ein Bucket wird nicht eingehängt: %1 muss %2 nicht aushängen</translation>
    </message>
    <message>
        <source>the instance is %1</source>
        <translation>die Instanz ist %1</translation>
    </message>
    <message>
        <source>%1: these checks are simulated; the sandbox boots no instance</source>
        <translation>%1: diese Prüfungen sind simuliert; die Sandbox startet keine Instanz</translation>
    </message>
    <message>
        <source>instance %1 passed a simulated verification at %2</source>
        <translation>Instanz %1 hat am %2 eine simulierte Überprüfung bestanden</translation>
    </message>
    <message>
        <source>an estate cannot be renamed; set `estate_prefix` so that workspace &apos;%1&apos; stays at %2</source>
        <translation>ein Bestand lässt sich nicht umbenennen; setzen Sie `estate_prefix` so, dass Workspace &apos;%1&apos; bei %2 bleibt</translation>
    </message>
    <message>
        <source>Stopped. Run bootstrap again to continue.</source>
        <translation>Gestoppt. Führen Sie bootstrap erneut aus, um fortzufahren.</translation>
    </message>
    <message>
        <source>A step failed. Fix the error above and run bootstrap again.</source>
        <translation>Ein Schritt ist fehlgeschlagen. Beheben Sie den Fehler oben und führen Sie bootstrap erneut aus.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>dry run</source>
        <translation>Probelauf</translation>
    </message>
    <message>
        <source>The rename of &apos;%1&apos; to &apos;%2&apos; is not applied yet. Apply it before you use the name &apos;%1&apos; again.</source>
        <translation>Die Umbenennung von „%1“ in „%2“ ist noch nicht angewendet. Wenden Sie sie an, bevor Sie den Namen „%1“ wieder verwenden.</translation>
    </message>
    <message>
        <source>%1 will then destroy resources: %2</source>
        <translation>%1 wird danach Ressourcen löschen: %2</translation>
    </message>
    <message>
        <source>warning: the AMI of a replacement is known only during the apply, so it was not checked</source>
        <translation>Warnung: Das AMI eines Ersatzes ist erst beim Anwenden bekannt und wurde daher nicht geprüft</translation>
    </message>
    <message>
        <source>another run changed the state after the plan. Plan again.</source>
        <translation>ein anderer Lauf hat den Zustand nach dem Plan geändert. Planen Sie erneut.</translation>
    </message>
    <message>
        <source>meta-state has the result, but the backend&apos;s copy for other checkouts does not. Apply again from here. Cause: %1</source>
        <translation>Der Meta-Zustand enthält das Ergebnis, die Kopie im Backend für andere Checkouts aber nicht. Wenden Sie von hier aus erneut an. Ursache: %1</translation>
    </message>
    <message>
        <source>its location holds a state with other resources</source>
        <translation>an ihrem Speicherort liegt ein Zustand mit anderen Ressourcen</translation>
    </message>
    <message>
        <source>its backend has no `lease_store`</source>
        <translation>sein Backend hat keinen `lease_store`</translation>
    </message>
    <message>
        <source>its backend has no state locking; set `use_lockfile`</source>
        <translation>sein Backend sperrt den Zustand nicht; setzen Sie `use_lockfile`</translation>
    </message>
    <message>
        <source>The lease on %1 could not be renewed. Stopping.</source>
        <translation>Die Lease für %1 konnte nicht verlängert werden. Der Lauf wird beendet.</translation>
    </message>
    <message>
        <source>warning: %1 is applied without a lease: %2</source>
        <translation>Warnung: %1 wird ohne Lease angewendet: %2</translation>
    </message>
    <message>
        <source>%1: waiting for up to %2 s. %3</source>
        <translation>%1: Es wird bis zu %2 s gewartet. %3</translation>
    </message>
    <message>
        <source>Cannot read the backend of %1: %2</source>
        <translation>Das Backend von %1 kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>%1 is not applied: another run changed its backend after this one started. Run again to see what changed.</source>
        <translation>%1 wird nicht angewendet: Ein anderer Lauf hat das Backend nach dem Start dieses Laufs geändert. Starten Sie erneut, um die Änderungen zu sehen.</translation>
    </message>
    <message>
        <source>%1 is not applied: %2</source>
        <translation>%1 wird nicht angewendet: %2</translation>
    </message>
    <message>
        <source>Update meta-state</source>
        <translation>Meta-Zustand aktualisieren</translation>
    </message>
    <message>
        <source>meta-state is now up to date.</source>
        <translation>Der Meta-Zustand ist jetzt aktuell.</translation>
    </message>
    <message>
        <source>The sandbox shares its states with no other checkout.</source>
        <translation>Die Sandbox teilt ihre Zustände mit keinem anderen Checkout.</translation>
    </message>
    <message>
        <source>No builder has a backend that stores meta-state. A stateless backend needs a `lease_store` for that.</source>
        <translation>Kein Builder hat ein Backend, das den Meta-Zustand speichert. Ein zustandsloses Backend braucht dafür einen `lease_store`.</translation>
    </message>
    <message>
        <source>Dry run: meta-state was not changed.</source>
        <translation>Probelauf: Der Meta-Zustand wurde nicht geändert.</translation>
    </message>
    <message>
        <source>Updated meta-state.</source>
        <translation>Der Meta-Zustand wurde aktualisiert.</translation>
    </message>
    <message>
        <source>meta-state is up to date.</source>
        <translation>Der Meta-Zustand ist aktuell.</translation>
    </message>
    <message>
        <source>Your configuration may lack these changes. A run that would undo them stops.</source>
        <translation>Ihrer Konfiguration fehlen diese Änderungen möglicherweise. Ein Lauf, der sie rückgängig machen würde, hält an.</translation>
    </message>
    <message>
        <source>the AWS account is not confirmed</source>
        <translation>das AWS-Konto ist nicht bestätigt</translation>
    </message>
    <message>
        <source>%1 was not checked for resources that an interrupted apply left: %2</source>
        <translation>%1 wurde nicht auf Ressourcen geprüft, die ein unterbrochener Apply hinterlassen hat: %2</translation>
    </message>
    <message>
        <source>No lease keeps other runs out while the side effects of %1 are carried out. The plan is checked again immediately before each. Cause: %2</source>
        <translation>Keine Lease hält andere Läufe fern, während die Nebeneffekte von %1 ausgeführt werden. Der Plan wird unmittelbar vor jedem erneut geprüft. Ursache: %2</translation>
    </message>
    <message>
        <source>another run wrote to the backend at the same time</source>
        <translation>ein anderer Lauf hat gleichzeitig in das Backend geschrieben</translation>
    </message>
    <message>
        <source>apply-check: TF_DATA_DIR is set, so root modules would share one backend setting. Run `unset TF_DATA_DIR` and try again.</source>
        <translation>apply-check: TF_DATA_DIR ist gesetzt, daher hätten alle Root-Module dieselbe Backend-Einstellung. Führen Sie `unset TF_DATA_DIR` aus und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Not checked: %1.</source>
        <translation>Nicht geprüft: %1.</translation>
    </message>
    <message>
        <source>Nothing is missing, as far as it was checked.</source>
        <translation>Soweit geprüft, fehlt nichts.</translation>
    </message>
    <message>
        <source>The plan was applied.</source>
        <translation>Der Plan wurde angewendet.</translation>
    </message>
    <message>
        <source>whether instances can reach SSM (--no-endpoints)</source>
        <translation>ob Instanzen SSM erreichen können (--no-endpoints)</translation>
    </message>
    <message>
        <source>If your own DNS points to the endpoints, use --no-endpoints.</source>
        <translation>Wenn Ihr eigenes DNS auf die Endpunkte zeigt, verwenden Sie --no-endpoints.</translation>
    </message>
    <message>
        <source>whether the existing instance profile %1 allows SSM and the project&apos;s buckets</source>
        <translation>ob das vorhandene Instanzprofil %1 SSM und die Buckets des Projekts erlaubt</translation>
    </message>
    <message>
        <source>whether the instance roles can read all of Parameter Store (%1)</source>
        <translation>ob die Instanzrollen den ganzen Parameter Store lesen können (%1)</translation>
    </message>
    <message>
        <source>Role %1 can read all of Parameter Store. This plan limits it to /csis/%1/, so move the parameters that its instances need there first.</source>
        <translation>Die Rolle %1 kann den ganzen Parameter Store lesen. Dieser Plan beschränkt sie auf /csis/%1/; verschieben Sie die Parameter, die ihre Instanzen benötigen, zuerst dorthin.</translation>
    </message>
    <message>
        <source>Remove %1 from addl_security_groups in %2 yourself: %3</source>
        <translation>Entfernen Sie %1 selbst aus addl_security_groups in %2: %3</translation>
    </message>
    <message>
        <source>Everything that bootstrap created was removed.</source>
        <translation>Alles, was bootstrap erstellt hat, wurde entfernt.</translation>
    </message>
    <message>
        <source>The state bucket %1 is kept because it is not empty. Everything else was removed. To remove it too, empty it, including old versions, and run this command again.</source>
        <translation>Der Zustands-Bucket %1 bleibt erhalten, weil er nicht leer ist. Alles andere wurde entfernt. Um auch ihn zu entfernen, leeren Sie ihn samt alten Versionen und führen Sie diesen Befehl erneut aus.</translation>
    </message>
    <message>
        <source>%1 is not empty and holds no unfinished self-test. Choose another directory with --dir.</source>
        <translation>%1 ist nicht leer und enthält keinen unvollendeten Selbsttest. Wählen Sie mit --dir ein anderes Verzeichnis.</translation>
    </message>
    <message>
        <source>Name the AWS profile with --profile.</source>
        <translation>Geben Sie das AWS-Profil mit --profile an.</translation>
    </message>
    <message>
        <source>self-test: cannot lock %1. Another self-test is running, or the directory is not writable.</source>
        <translation>self-test: %1 kann nicht gesperrt werden. Ein anderer Selbsttest läuft, oder das Verzeichnis ist nicht beschreibbar.</translation>
    </message>
    <message>
        <source>interrupted</source>
        <translation>unterbrochen</translation>
    </message>
    <message>
        <source>`%1` exited with code %2 %3</source>
        <translation>`%1` wurde mit Code %2 beendet %3</translation>
    </message>
    <message>
        <source> (simulated)</source>
        <translation> (simuliert)</translation>
    </message>
    <message>
        <source>the instance is not running, so nothing was checked</source>
        <translation>die Instanz läuft nicht, daher wurde nichts geprüft</translation>
    </message>
    <message>
        <source>the second plan changes %1</source>
        <translation>der zweite Plan ändert %1</translation>
    </message>
    <message>
        <source>The profile now signs in to another account than the test used.</source>
        <translation>Das Profil meldet sich jetzt bei einem anderen Konto an als während des Tests.</translation>
    </message>
    <message>
        <source>These are in no state, so delete them yourself: %1</source>
        <translation>Diese Ressourcen stehen in keinem State; löschen Sie sie selbst: %1</translation>
    </message>
    <message>
        <source>The self-test FAILED.</source>
        <translation>Der Selbsttest ist FEHLGESCHLAGEN.</translation>
    </message>
    <message>
        <source>The self-test passed, but it was simulated and says nothing about AWS.</source>
        <translation>Der Selbsttest wurde bestanden, war aber simuliert und sagt nichts über AWS aus.</translation>
    </message>
    <message>
        <source>The self-test passed.</source>
        <translation>Der Selbsttest wurde bestanden.</translation>
    </message>
    <message>
        <source>Everything that it created was removed.</source>
        <translation>Alles, was er erstellt hat, wurde entfernt.</translation>
    </message>
    <message>
        <source>The cleanup is NOT complete, and AWS bills for what is left. Run the same command again to resume it.</source>
        <translation>Die Bereinigung ist NICHT abgeschlossen, und AWS berechnet, was übrig ist. Führen Sie denselben Befehl erneut aus, um sie fortzusetzen.</translation>
    </message>
    <message>
        <source>Report: %1</source>
        <translation>Bericht: %1</translation>
    </message>
    <message>
        <source>endpoints replaced by %1</source>
        <translation>Endpunkte ersetzt durch %1</translation>
    </message>
    <message>
        <source>%1: instances in the sandbox are simulated, so there is nothing to log in to</source>
        <translation>%1: Instanzen in der Sandbox sind simuliert, daher ist keine Anmeldung möglich</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos; is not declared</source>
        <translation>die Instanz &apos;%1&apos; ist nicht deklariert</translation>
    </message>
    <message>
        <source>instance %1 was terminated in the meantime</source>
        <translation>die Instanz %1 wurde inzwischen beendet</translation>
    </message>
    <message>
        <source>Instance %1 is stopped. AWS still bills for its volumes.</source>
        <translation>Die Instanz %1 ist gestoppt. AWS berechnet ihre Volumes weiterhin.</translation>
    </message>
    <message>
        <source>Instance %1 is running.</source>
        <translation>Die Instanz %1 läuft.</translation>
    </message>
    <message>
        <source>Would stop instance %1.</source>
        <translation>Die Instanz %1 würde gestoppt.</translation>
    </message>
    <message>
        <source>Would start instance %1.</source>
        <translation>Die Instanz %1 würde gestartet.</translation>
    </message>
    <message>
        <source>Stop instance %1? This ends every session and program on it, and erases instance store disks. EBS volumes are kept.</source>
        <translation>Instanz %1 stoppen? Alle Sitzungen und Programme darauf werden beendet, und Instance-Store-Datenträger werden gelöscht. EBS-Volumes bleiben erhalten.</translation>
    </message>
    <message>
        <source>Not approved; nothing was changed. Use --yes to skip the prompt.</source>
        <translation>Nicht freigegeben; nichts wurde geändert. Mit --yes entfällt die Rückfrage.</translation>
    </message>
    <message>
        <source>%1 was not written by this command, so it is kept. Choose a new file with --out.</source>
        <translation>%1 stammt nicht von diesem Befehl und bleibt daher erhalten. Wählen Sie mit --out eine neue Datei.</translation>
    </message>
    <message>
        <source>ssh-config: runtime &apos;%1&apos; names no profile, so ssh uses the AWS credentials of its own environment</source>
        <translation>ssh-config: Die Runtime &apos;%1&apos; nennt kein Profil, daher verwendet ssh die AWS-Zugangsdaten seiner eigenen Umgebung</translation>
    </message>
    <message>
        <source>Wrote %1. Add this line once at the top of ~/.ssh/config:</source>
        <translation>%1 wurde geschrieben. Fügen Sie diese Zeile einmal am Anfang von ~/.ssh/config ein:</translation>
    </message>
    <message>
        <source>Update instance %1 (%2): %3</source>
        <translation>Instanz %1 (%2) aktualisieren: %3</translation>
    </message>
    <message>
        <source>Instance %1 (%2) is not up to date: %3</source>
        <translation>Die Instanz %1 (%2) ist nicht aktuell: %3</translation>
    </message>
    <message>
        <source>it is no longer declared</source>
        <translation>sie ist nicht mehr deklariert</translation>
    </message>
    <message>
        <source>Updating instance %1 (%2)</source>
        <translation>Instanz %1 (%2) wird aktualisiert</translation>
    </message>
    <message>
        <source>Systems Manager reports %1</source>
        <translation>Systems Manager meldet %1</translation>
    </message>
    <message>
        <source>Instance %1 stays pending: %2</source>
        <translation>Die Aktualisierung der Instanz %1 steht weiter aus: %2</translation>
    </message>
    <message>
        <source>Updated instance %1 (simulated)</source>
        <translation>Instanz %1 aktualisiert (simuliert)</translation>
    </message>
    <message>
        <source>Updated instance %1</source>
        <translation>Instanz %1 aktualisiert</translation>
    </message>
    <message>
        <source>The accounts of instance &apos;%1&apos; were not checked: %2</source>
        <translation>Die Konten der Instanz „%1“ wurden nicht geprüft: %2</translation>
    </message>
    <message>
        <source>Whether the role %1 exists was not checked: %2</source>
        <translation>Ob die Rolle %1 existiert, wurde nicht geprüft: %2</translation>
    </message>
    <message>
        <source>no running instance needs an update</source>
        <translation>keine laufende Instanz benötigt eine Aktualisierung</translation>
    </message>
    <message>
        <source>Meta-state has no applied EBS storage named &apos;%1&apos;. Check the name and --target. EFS backups are in AWS Backup, and old S3 versions in the bucket.</source>
        <translation>Der Meta-Zustand enthält keinen angewendeten EBS-Speicher namens „%1“. Prüfen Sie den Namen und --target. EFS-Sicherungen liegen in AWS Backup, alte S3-Versionen im Bucket.</translation>
    </message>
    <message>
        <source>Builder &apos;%1&apos; has no AWS runtime.</source>
        <translation>Der Builder „%1“ hat keine AWS-Runtime.</translation>
    </message>
    <message>
        <source>%1 is not among the snapshots that `%2` shows. For any other snapshot, set `snapshot_id` on a new storage.</source>
        <translation>%1 gehört nicht zu den Snapshots, die `%2` zeigt. Für jeden anderen Snapshot setzen Sie `snapshot_id` an einem neuen Speicher.</translation>
    </message>
    <message>
        <source>Snapshot %1 is %2. Only a completed one can be restored.</source>
        <translation>Der Snapshot %1 ist %2. Nur ein abgeschlossener lässt sich wiederherstellen.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is %2, so it has no volume.</source>
        <translation>Der Speicher „%1“ ist %2 und hat daher kein Volume.</translation>
    </message>
    <message>
        <source>Started snapshot %1. It continues in AWS if you stop waiting.</source>
        <translation>Snapshot %1 gestartet. Er läuft in AWS weiter, wenn Sie nicht warten.</translation>
    </message>
    <message>
        <source>Snapshot %1 of storage &apos;%2&apos; (%3) is complete. It is kept until you delete it.</source>
        <translation>Der Snapshot %1 des Speichers „%2“ (%3) ist abgeschlossen. Er bleibt erhalten, bis Sie ihn löschen.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; exists already. Declare another storage for %2.</source>
        <translation>Der Speicher „%1“ existiert bereits. Deklarieren Sie für %2 einen anderen Speicher.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; must be active and have no `config.file_system_id` to be imported.</source>
        <translation>Der Speicher „%1“ muss aktiv sein und darf keine `config.file_system_id` haben, um importiert zu werden.</translation>
    </message>
    <message>
        <source>%1 is already storage &apos;%2&apos;. To change its name, use `rename`.</source>
        <translation>%1 ist bereits der Speicher „%2“. Mit `rename` ändern Sie seinen Namen.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is managed externally.</source>
        <translation>Der Speicher „%1“ wird extern verwaltet.</translation>
    </message>
    <message>
        <source>%1 has no %2 storage &apos;%3&apos;. Check the ID, the region, and the `type` of storage &apos;%4&apos;.</source>
        <translation>In %1 gibt es keinen %2-Speicher „%3“. Prüfen Sie die ID, die Region und den `type` des Speichers „%4“.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is not declared. Add its entry first.</source>
        <translation>Der Speicher „%1“ ist nicht deklariert. Fügen Sie zuerst seinen Eintrag hinzu.</translation>
    </message>
    <message>
        <source>The next apply imports %1 as storage &apos;%2&apos;.</source>
        <translation>Das nächste Anwenden importiert %1 als Speicher „%2“.</translation>
    </message>
    <message>
        <source>Added `%1` to its entry in %2.</source>
        <translation>`%1` wurde zu seinem Eintrag in %2 hinzugefügt.</translation>
    </message>
    <message>
        <source>warning: it has the tag of project %1. Make sure that project no longer manages it.</source>
        <translation>Warnung: Er trägt das Tag des Projekts %1. Stellen Sie sicher, dass dieses Projekt ihn nicht mehr verwaltet.</translation>
    </message>
    <message>
        <source>A bake has not finished. The next one removes what has the tag %1=%2.</source>
        <translation>Ein Backvorgang wurde nicht beendet. Der nächste entfernt, was das Tag %1=%2 hat.</translation>
    </message>
    <message>
        <source>Another bake may be running in this checkout: %1</source>
        <translation>In diesem Checkout läuft möglicherweise ein anderer Backvorgang: %1</translation>
    </message>
    <message>
        <source>Nothing to bake.</source>
        <translation>Nichts zu backen.</translation>
    </message>
    <message>
        <source>Nothing was baked.</source>
        <translation>Es wurde nichts gebacken.</translation>
    </message>
    <message>
        <source>%1: due: %2</source>
        <translation>%1: fällig: %2</translation>
    </message>
    <message>
        <source>Simulated: without a guest, the sandbox runs no modification or test and makes empty AMIs.</source>
        <translation>Simuliert: Ohne Gastsystem führt die Sandbox weder Modifikationen noch Tests aus und erzeugt leere AMIs.</translation>
    </message>
    <message>
        <source>Cannot find the AMI from which &apos;%1&apos; starts: %2</source>
        <translation>Das Ausgangs-AMI von &apos;%1&apos; wurde nicht gefunden: %2</translation>
    </message>
    <message>
        <source>install Packer&apos;s plugins</source>
        <translation>Packer-Plugins installieren</translation>
    </message>
    <message>
        <source>bake %1 (simulated)</source>
        <translation>%1 backen (simuliert)</translation>
    </message>
    <message>
        <source>bake %1</source>
        <translation>%1 backen</translation>
    </message>
    <message>
        <source>the new build of %1</source>
        <translation>dem neuen Build von %1</translation>
    </message>
    <message>
        <source>bake %1 from %2 on a temporary %3</source>
        <translation>%1 aus %2 auf einer temporären %3 backen</translation>
    </message>
    <message>
        <source>Not approved; nothing was baked. Use --yes to skip the prompt.</source>
        <translation>Nicht genehmigt; es wurde nichts gebacken. Mit --yes entfällt die Rückfrage.</translation>
    </message>
    <message>
        <source>Stopped. Run bake again to continue.</source>
        <translation>Gestoppt. Führen Sie bake erneut aus, um fortzufahren.</translation>
    </message>
    <message>
        <source>not baked, because the run ended earlier</source>
        <translation>nicht gebacken, weil der Lauf vorher endete</translation>
    </message>
    <message>
        <source>%1 was not baked. Fix the error above and run bake again. The log is %2.</source>
        <translation>%1 wurde nicht gebacken. Beheben Sie den Fehler oben und führen Sie bake erneut aus. Das Protokoll ist %2.</translation>
    </message>
    <message>
        <source>The credentials of runtime &apos;%1&apos; switched to another AWS account. Run bake again.</source>
        <translation>Die Zugangsdaten der Runtime &apos;%1&apos; gehören jetzt zu einem anderen AWS-Konto. Führen Sie bake erneut aus.</translation>
    </message>
    <message>
        <source>Cannot bake %1 from %2: %3</source>
        <translation>%1 kann nicht aus %2 gebacken werden: %3</translation>
    </message>
    <message>
        <source>Packer reported no AMI for %1.</source>
        <translation>Packer hat für %1 kein AMI gemeldet.</translation>
    </message>
    <message>
        <source>Cannot record %1: %2</source>
        <translation>%1 kann nicht verzeichnet werden: %2</translation>
    </message>
    <message>
        <source>%1: baked %2 (simulated)</source>
        <translation>%1: %2 gebacken (simuliert)</translation>
    </message>
    <message>
        <source>%1: baked %2</source>
        <translation>%1: %2 gebacken</translation>
    </message>
    <message>
        <source>runtime &apos;%1&apos; is no longer declared</source>
        <translation>Runtime &apos;%1&apos; ist nicht mehr deklariert</translation>
    </message>
    <message>
        <source>the credentials are not those of account %1</source>
        <translation>die Zugangsdaten gehören nicht zum Konto %1</translation>
    </message>
    <message>
        <source>Cannot remove everything with the tag %1=%2 in %3: %4. The next bake tries again.</source>
        <translation>Nicht alles mit dem Tag %1=%2 in %3 konnte entfernt werden: %4. Der nächste Backvorgang versucht es erneut.</translation>
    </message>
    <message>
        <source>Removed what a bake left behind: %1</source>
        <translation>Reste eines Backvorgangs entfernt: %1</translation>
    </message>
    <message>
        <source>The next apply launches new instances from the newest builds.</source>
        <translation>Das nächste Anwenden startet neue Instanzen aus den neuesten Builds.</translation>
    </message>
    <message>
        <source>Bake complete (simulated). %1</source>
        <translation>Backen abgeschlossen (simuliert). %1</translation>
    </message>
    <message>
        <source>Bake complete. %1</source>
        <translation>Backen abgeschlossen. %1</translation>
    </message>
    <message>
        <source>Baking is off in this project. To turn it on, add `bake_images: true` under `config:` in cfg/.</source>
        <translation>Das Backen ist in diesem Projekt ausgeschaltet. Ergänzen Sie `bake_images: true` unter `config:` in cfg/, um es einzuschalten.</translation>
    </message>
    <message>
        <source>--guest-port needs --target sandbox.</source>
        <translation>--guest-port braucht --target sandbox.</translation>
    </message>
    <message>
        <source>Runtime &apos;%1&apos; is not declared.</source>
        <translation>Runtime &apos;%1&apos; ist nicht deklariert.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not one of the images that can be baked: %2</source>
        <translation>&apos;%1&apos; gehört nicht zu den Images, die gebacken werden können: %2</translation>
    </message>
    <message>
        <source>Resources of a bake are left in AWS; see above.</source>
        <translation>Ressourcen eines Backvorgangs bleiben in AWS zurück; siehe oben.</translation>
    </message>
    <message>
        <source>dispose: nothing is deleted, because the backend of %1 cannot be read: %2</source>
        <translation>dispose: Es wird nichts gelöscht, weil das Backend von %1 nicht gelesen werden kann: %2</translation>
    </message>
    <message>
        <source>Nothing is deleted, because it is unknown what uses the builds.</source>
        <translation>Es wird nichts gelöscht, weil unbekannt ist, was die Builds verwendet.</translation>
    </message>
    <message>
        <source>Release %1 for %2</source>
        <translation>%1 für %2 freigeben</translation>
    </message>
    <message>
        <source>release: cannot list the AMIs of %1: %2</source>
        <translation>release: Die AMIs von %1 können nicht aufgelistet werden: %2</translation>
    </message>
    <message>
        <source>Remove the tag %2 from %1</source>
        <translation>Tag %2 von %1 entfernen</translation>
    </message>
    <message>
        <source>Tag %1 with %2=%3</source>
        <translation>%1 mit dem Tag %2=%3 versehen</translation>
    </message>
    <message>
        <source>release: cannot change the tags of %1: %2. The next run tries again.</source>
        <translation>release: Die Tags von %1 können nicht geändert werden: %2. Der nächste Lauf versucht es erneut.</translation>
    </message>
    <message>
        <source>Remove %1 from meta-state; the AMI no longer exists</source>
        <translation>%1 aus dem Meta-Zustand entfernen; das AMI existiert nicht mehr</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>Delete %1 and its snapshots: %2</source>
        <translation>%1 und seine Snapshots löschen: %2</translation>
    </message>
    <message>
        <source>warning: release is skipped, and no build is released.</source>
        <translation>Warnung: release wird übersprungen, und kein Build wird freigegeben.</translation>
    </message>
    <message>
        <source>warning: retention is skipped, and no build is deleted.</source>
        <translation>Warnung: retention wird übersprungen, und kein Build wird gelöscht.</translation>
    </message>
    <message>
        <source>To turn it on, set `bake_images: true` under `config` in cfg/_config.yml.</source>
        <translation>Setzen Sie `bake_images: true` unter `config` in cfg/_config.yml, um es einzuschalten.</translation>
    </message>
    <message>
        <source>No image has the key `release`.</source>
        <translation>Kein Image hat den Schlüssel `release`.</translation>
    </message>
    <message>
        <source>No image has the key `retention`, and no runtime has `retention_keep`.</source>
        <translation>Kein Image hat den Schlüssel `retention`, und keine Runtime hat `retention_keep`.</translation>
    </message>
    <message>
        <source>would release %1 for %2</source>
        <translation>würde %1 für %2 freigeben</translation>
    </message>
    <message>
        <source>would dispose %1, unless it is in use in AWS</source>
        <translation>würde %1 löschen, sofern es in AWS nicht verwendet wird</translation>
    </message>
    <message>
        <source>Apply failed for lifecycle %1</source>
        <translation>Das Anwenden schlug für Lebenszyklus %1 fehl</translation>
    </message>
    <message>
        <source>Cannot read storage &apos;%1&apos;: %2</source>
        <translation>Speicher &apos;%1&apos; kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>Cannot list the snapshots: %1</source>
        <translation>Die Snapshots können nicht aufgelistet werden: %1</translation>
    </message>
    <message>
        <source>The project does not load, so nothing was read.</source>
        <translation>Das Projekt lässt sich nicht laden, daher wurde nichts gelesen.</translation>
    </message>
    <message>
        <source>Side effects: %1</source>
        <translation>Nebenwirkungen: %1</translation>
    </message>
    <message>
        <source>List the side effects</source>
        <translation>Nebenwirkungen auflisten</translation>
    </message>
    <message>
        <source>Review the side effects</source>
        <translation>Nebenwirkungen prüfen</translation>
    </message>
    <message>
        <source>Carry out the side effects</source>
        <translation>Nebenwirkungen ausführen</translation>
    </message>
    <message>
        <source>%1 is not applied: the builds or their use changed after the plan. Run again.</source>
        <translation>%1 wird nicht angewendet: Die Builds oder ihre Verwendung haben sich nach dem Plan geändert. Starten Sie den Lauf erneut.</translation>
    </message>
    <message>
        <source>A real plan would update meta-state.</source>
        <translation>Ein echter Plan würde den Meta-Zustand aktualisieren.</translation>
    </message>
    <message>
        <source>Cannot compare meta-state with the backends: %1</source>
        <translation>Der Meta-Zustand kann nicht mit den Backends verglichen werden: %1</translation>
    </message>
    <message>
        <source>The sandbox does not contact the Okta registry of &apos;%1&apos;.</source>
        <translation>Die Sandbox kontaktiert das Okta-Verzeichnis von &apos;%1&apos; nicht.</translation>
    </message>
    <message>
        <source>Remove the Okta registration %1 (%2) after the apply</source>
        <translation>Die Okta-Registrierung %1 (%2) nach dem Anwenden entfernen</translation>
    </message>
    <message>
        <source>warning: any Okta registration of %1 (%2) will remain; remove it by hand. Cause: %3</source>
        <translation>Warnung: Eine etwaige Okta-Registrierung von %1 (%2) bleibt bestehen; entfernen Sie sie von Hand. Ursache: %3</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos;: could not check whether canonical hostname &apos;%2&apos; is already claimed (group &apos;%3&apos;s server registry did not answer); refusing to launch on silence. Cause: %4</source>
        <translation>Instanz &apos;%1&apos;: Es ließ sich nicht prüfen, ob der kanonische Hostname &apos;%2&apos; schon vergeben ist (das Serververzeichnis der Gruppe &apos;%3&apos; hat nicht geantwortet); ohne Antwort wird nicht gestartet. Ursache: %4</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos;: canonical hostname &apos;%2&apos; is already registered to %3 server(s) in Okta (%4). Remove the stale registration there, or rename the instance.</source>
        <translation>Instanz &apos;%1&apos;: Der kanonische Hostname &apos;%2&apos; ist in Okta bereits für %3 Server registriert (%4). Entfernen Sie dort die veraltete Registrierung oder benennen Sie die Instanz um.</translation>
    </message>
    <message>
        <source>the apply did not finish</source>
        <translation>das Anwenden wurde nicht abgeschlossen</translation>
    </message>
    <message>
        <source>Instance %1: removed its Okta registration as &apos;%2&apos;</source>
        <translation>Instanz %1: Okta-Registrierung als &apos;%2&apos; entfernt</translation>
    </message>
    <message>
        <source>warning: instance %1: its Okta registration as &apos;%2&apos; was NOT retired (%3). If the instance is gone, remove server %4 in Okta by hand.</source>
        <translation>Warnung: Instanz %1: Ihre Okta-Registrierung als &apos;%2&apos; wurde NICHT entfernt (%3). Wenn die Instanz nicht mehr existiert, entfernen Sie Server %4 in Okta von Hand.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; has an Ansible modification, but ansible-playbook is not on PATH. Install the package ansible-core.</source>
        <translation>&apos;%1&apos; hat eine Ansible-Modifikation, aber ansible-playbook ist nicht im PATH. Installieren Sie das Paket ansible-core.</translation>
    </message>
    <message>
        <source>Packer connects through SSM, but session-manager-plugin is not on PATH. Install AWS&apos;s Session Manager plugin.</source>
        <translation>Packer verbindet sich über SSM, aber session-manager-plugin ist nicht im PATH. Installieren Sie das Session-Manager-Plugin von AWS.</translation>
    </message>
    <message>
        <source>The EC2 endpoint is on this computer, so Packer would connect to an invented address. Use --target sandbox.</source>
        <translation>Der EC2-Endpunkt liegt auf diesem Computer, daher würde Packer eine erfundene Adresse kontaktieren. Verwenden Sie --target sandbox.</translation>
    </message>
    <message>
        <source>Baking needs Packer 1.9 or later (%1). Install it from https://developer.hashicorp.com/packer/install, or with `micromamba install -c conda-forge packer`.</source>
        <translation>Zum Backen wird Packer 1.9 oder neuer benötigt (%1). Installieren Sie es von https://developer.hashicorp.com/packer/install oder mit `micromamba install -c conda-forge packer`.</translation>
    </message>
    <message>
        <source>%1 is another version or program</source>
        <translation>%1 ist eine andere Version oder ein anderes Programm</translation>
    </message>
    <message>
        <source>Stop instances %1? This ends every session and program on them, and erases instance store disks. EBS volumes are kept.</source>
        <translation>Instanzen %1 stoppen? Das beendet dort alle Sitzungen und Programme und löscht Instance-Store-Datenträger. EBS-Volumes bleiben erhalten.</translation>
    </message>
    <message>
        <source>Cannot copy %1 to %2. Check the permissions and the free space.</source>
        <translation>%1 kann nicht nach %2 kopiert werden. Prüfen Sie die Berechtigungen und den freien Platz.</translation>
    </message>
    <message>
        <source>Cannot create a private temporary directory. Set XDG_RUNTIME_DIR or TMPDIR to one that you can write.</source>
        <translation>Ein privates temporäres Verzeichnis kann nicht angelegt werden. Setzen Sie XDG_RUNTIME_DIR oder TMPDIR auf ein beschreibbares Verzeichnis.</translation>
    </message>
    <message>
        <source>Add %1 to the Okta names of instance %2 after the apply</source>
        <translation>Nach dem Anwenden %1 zu den Okta-Namen der Instanz %2 hinzufügen</translation>
    </message>
    <message>
        <source>warning: instance %1 does not get the Okta name &apos;%2&apos;, because server %3 has it.</source>
        <translation>Warnung: Instanz %1 erhält den Okta-Namen &apos;%2&apos; nicht, weil Server %3 ihn hat.</translation>
    </message>
    <message>
        <source>warning: instance %1 did NOT get its Okta names; the next apply tries again. Cause: %2</source>
        <translation>Warnung: Instanz %1 hat ihre Okta-Namen NICHT erhalten; das nächste Anwenden versucht es erneut. Ursache: %2</translation>
    </message>
    <message>
        <source>Instance %1: waiting until it has enrolled in Okta</source>
        <translation>Instanz %1: Warten auf ihre Registrierung in Okta</translation>
    </message>
    <message>
        <source>Instance %1: added %2 to its AltNames</source>
        <translation>Instanz %1: %2 zu ihren AltNames hinzugefügt</translation>
    </message>
    <message>
        <source>warning: TF_VAR_sft_enrollment_token is not set, so new instances of &apos;%1&apos; get no enrollment token.</source>
        <translation>Warnung: TF_VAR_sft_enrollment_token ist nicht gesetzt, daher erhalten neue Instanzen von &apos;%1&apos; kein Registrierungstoken.</translation>
    </message>
    <message>
        <source>The Okta names of the instances were not checked: %1</source>
        <translation>Die Okta-Namen der Instanzen wurden nicht geprüft: %1</translation>
    </message>
    <message>
        <source>warning: instance %1 (%2) is not registered in Okta.</source>
        <translation>Warnung: Instanz %1 (%2) ist nicht in Okta registriert.</translation>
    </message>
    <message>
        <source>The separate files would not be valid: %1</source>
        <translation>Die einzelnen Dateien wären nicht gültig: %1</translation>
    </message>
    <message>
        <source>This is not a single-file project, so it has no implied values to write.</source>
        <translation>Dies ist kein Projekt aus einer Datei, daher gibt es keine impliziten Werte zu schreiben.</translation>
    </message>
    <message>
        <source>The separate files would change %1, so nothing was written. Check for templates and anchors that reach across the top-level keys.</source>
        <translation>Die einzelnen Dateien würden %1 ändern, daher wurde nichts geschrieben. Suchen Sie nach Vorlagen und Ankern, die über Schlüssel der obersten Ebene hinweg reichen.</translation>
    </message>
    <message>
        <source>%1 has just changed. Try again.</source>
        <translation>%1 wurde soeben geändert. Versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Cannot remove %1. Check its directory&apos;s permissions.</source>
        <translation>%1 kann nicht entfernt werden. Prüfen Sie die Berechtigungen des Verzeichnisses.</translation>
    </message>
    <message>
        <source>Cannot create %1. Check the permissions and the free space.</source>
        <translation>%1 kann nicht erstellt werden. Prüfen Sie die Berechtigungen und den freien Speicherplatz.</translation>
    </message>
    <message>
        <source>Generation failed</source>
        <translation>Das Erzeugen schlug fehl</translation>
    </message>
    <message>
        <source>--migrate-state: &apos;%1&apos; is not a root module of this run</source>
        <translation>--migrate-state: „%1“ ist kein Root-Modul dieses Laufs</translation>
    </message>
    <message>
        <source>Write the generated files</source>
        <translation>Die erzeugten Dateien schreiben</translation>
    </message>
    <message>
        <source>Brings the generated files up to date with the configuration.</source>
        <translation>Bringt die erzeugten Dateien auf den Stand der Konfiguration.</translation>
    </message>
    <message>
        <source>The configuration allows it to be applied.</source>
        <translation>Die Konfiguration erlaubt das Anwenden.</translation>
    </message>
    <message>
        <source>The configuration does not allow it to be applied, so it stops after the gate.</source>
        <translation>Die Konfiguration erlaubt das Anwenden nicht, daher endet es nach dem Gate.</translation>
    </message>
    <message>
        <source>It reads the state of %1.</source>
        <translation>Sie liest den Zustand von %1.</translation>
    </message>
    <message>
        <source>First bind: instance %1 would bind to build %2 (series head; dry run)</source>
        <translation>Erste Bindung: Instanz %1 würde an Bau %2 gebunden (Spitze der Reihe; Probelauf)</translation>
    </message>
    <message>
        <source>First bind: instance %1 -&gt; build %2 (series head)</source>
        <translation>Erste Bindung: Instanz %1 -&gt; Bau %2 (Spitze der Reihe)</translation>
    </message>
    <message>
        <source>--no-tool</source>
        <translation>--no-tool</translation>
    </message>
    <message>
        <source>[%1] after-phase hooks failed for %2</source>
        <translation>[%1] Nacharbeiten schlugen für %2 fehl</translation>
    </message>
    <message>
        <source>Everything was applied, but the generated files could not be updated: %1</source>
        <translation>Alles wurde angewendet, aber die generierten Dateien konnten nicht aktualisiert werden: %1</translation>
    </message>
    <message>
        <source>unused aliases were returned to the pool</source>
        <translation>ungenutzte Aliasse sind wieder verfügbar</translation>
    </message>
    <message>
        <source>Copied the OpenTofu modules to tfmodules/. Commit them with the project.</source>
        <translation>Die OpenTofu-Module wurden nach tfmodules/ kopiert. Committen Sie sie mit dem Projekt.</translation>
    </message>
    <message>
        <source>dry run, not contacted</source>
        <translation>Probelauf, keine Verbindung</translation>
    </message>
    <message>
        <source>state query: %1</source>
        <translation>Zustandsabfrage: %1</translation>
    </message>
    <message>
        <source>state query: checking meta-state only; the account is not contacted</source>
        <translation>state query: nur der Meta-Zustand wird geprüft; das Konto wird nicht abgefragt</translation>
    </message>
    <message>
        <source>Validation failed with %1 error(s)</source>
        <translation>Die Prüfung des Baums schlug mit %1 Fehler(n) fehl</translation>
    </message>
    <message>
        <source>%1 is left over from an earlier run and is not executed</source>
        <translation>%1 stammt aus einem früheren Lauf und wird nicht ausgeführt</translation>
    </message>
    <message>
        <source>The gate was not passed in lifecycle %1</source>
        <translation>Das Gate wurde im Lebenszyklus %1 nicht bestanden</translation>
    </message>
    <message>
        <source>the run could not be added to meta-state/runs.yaml: %1</source>
        <translation>der Lauf konnte nicht in meta-state/runs.yaml eingetragen werden: %1</translation>
    </message>
    <message>
        <source>Unknown side effect &apos;%1&apos;. Generate the runner script again.</source>
        <translation>Unbekannte Nebenwirkung „%1“. Erzeugen Sie das Runner-Skript neu.</translation>
    </message>
    <message>
        <source>%1: %2. Restore it from a backup, or check TF_ENCRYPTION.</source>
        <translation>%1: %2. Stellen Sie die Datei aus einem Backup wieder her, oder prüfen Sie TF_ENCRYPTION.</translation>
    </message>
    <message>
        <source>%1 is not applied, because %2 is missing or damaged. Plan again.</source>
        <translation>%1 wird nicht angewendet, weil %2 fehlt oder beschädigt ist. Planen Sie erneut.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; cannot be checked, because its builder &apos;%2&apos; is no longer declared.</source>
        <translation>Der Speicher „%1“ kann nicht geprüft werden, weil sein Builder „%2“ nicht mehr deklariert ist.</translation>
    </message>
    <message>
        <source>%1 has no tag of this project, so it may belong to another. Delete it in the AWS console.</source>
        <translation>%1 hat kein Tag dieses Projekts und gehört vielleicht zu einem anderen. Löschen Sie den Snapshot in der AWS-Konsole.</translation>
    </message>
    <message>
        <source>Storage &apos;%2&apos; is to be restored from %1. Apply that first, or delete its `snapshot_id`.</source>
        <translation>Der Speicher „%2“ soll aus %1 wiederhergestellt werden. Wenden Sie das zuerst an oder löschen Sie seine `snapshot_id`.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is declared. The next apply restores it from %2. A root volume has partitions, so attach it in the EC2 console and mount it yourself.</source>
        <translation>Der Speicher „%1“ ist deklariert. Das nächste Anwenden stellt ihn aus %2 wieder her. Ein Root-Volume hat Partitionen; schließen Sie es daher in der EC2-Konsole an und binden Sie es selbst ein.</translation>
    </message>
    <message>
        <source>Delete %1? This cannot be undone.</source>
        <translation>%1 löschen? Das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Nothing was deleted. Use --yes to skip the prompt.</source>
        <translation>Es wurde nichts gelöscht. Mit --yes entfällt die Rückfrage.</translation>
    </message>
    <message>
        <source>Deleted snapshot %1.</source>
        <translation>Snapshot %1 wurde gelöscht.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is declared again. The next apply restores it from snapshot %2, taken at %3.</source>
        <translation>Der Speicher „%1“ ist wieder deklariert. Das nächste Anwenden stellt ihn aus dem Snapshot %2 vom %3 wieder her.</translation>
    </message>
    <message>
        <source>Not checked: recovery points of file systems in AWS Backup.</source>
        <translation>Nicht geprüft: Wiederherstellungspunkte von Dateisystemen in AWS Backup.</translation>
    </message>
    <message>
        <source>Without `csis_config_tag`, an instance or a storage that meta-state does not record cannot be found.</source>
        <translation>Ohne `csis_config_tag` lassen sich Instanzen und Speicher, die der Meta-Zustand nicht verzeichnet, nicht finden.</translation>
    </message>
    <message>
        <source>The %1 (%2) is deployed, but no longer declared. %3
Type its name to delete it, or press Enter for other choices:</source>
        <translation>%1 (%2) ist bereitgestellt, aber nicht mehr deklariert. %3
Geben Sie zum Löschen den Namen ein, oder drücken Sie die Eingabetaste für weitere Möglichkeiten:</translation>
    </message>
    <message>
        <source>The AMI %1 of image &apos;%2&apos; will be deleted, unless it is released or in use.</source>
        <translation>Das AMI %1 des Images „%2“ wird gelöscht, sofern es nicht freigegeben ist oder verwendet wird.</translation>
    </message>
    <message>
        <source>Type the project&apos;s name, %1, to shut it down:</source>
        <translation>Geben Sie den Namen des Projekts, %1, ein, um es stillzulegen:</translation>
    </message>
    <message>
        <source>That is not the project&apos;s name. Nothing was deleted.</source>
        <translation>Das ist nicht der Name des Projekts. Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>Cannot look for the final snapshot of storage &apos;%1&apos;: %2
To create the volume without its data, run again with --allow-change %3=recreate.</source>
        <translation>Der letzte Snapshot des Speichers „%1“ kann nicht gesucht werden: %2
Um das Volume ohne seine Daten zu erstellen, starten Sie erneut mit --allow-change %3=recreate.</translation>
    </message>
    <message>
        <source>warning: the configuration has uncommitted changes, which --commit does not include. Commit them before you push, or other checkouts will lack them.</source>
        <translation>Warnung: Die Konfiguration hat Änderungen ohne Commit, die --commit nicht einschließt. Committen Sie sie vor dem Push, sonst fehlen sie in anderen Arbeitskopien.</translation>
    </message>
    <message>
        <source>This also removes what `bootstrap` created, including the state bucket and the states in it.</source>
        <translation>Dabei wird auch entfernt, was `bootstrap` erstellt hat, einschließlich des Zustands-Buckets und der Zustände darin.</translation>
    </message>
    <message>
        <source>This also removes what `bootstrap` created. States and snapshots are kept.</source>
        <translation>Dabei wird auch entfernt, was `bootstrap` erstellt hat. Zustände und Snapshots bleiben erhalten.</translation>
    </message>
    <message>
        <source>Not deleted: %1. Check that `apply_storage` and `apply_instances` allow their builders.</source>
        <translation>Nicht gelöscht: %1. Prüfen Sie, ob `apply_storage` und `apply_instances` die Builder zulassen.</translation>
    </message>
    <message>
        <source>Removing what bootstrap created for runtime &apos;%1&apos;…</source>
        <translation>Was bootstrap für die Laufzeitumgebung „%1“ erstellt hat, wird entfernt …</translation>
    </message>
    <message>
        <source>Logs: %1</source>
        <translation>Protokolle: %1</translation>
    </message>
    <message>
        <source>The state bucket %1 is kept, because it lacks the tags of this project&apos;s bootstrap. Leave out --delete-state.</source>
        <translation>Der Zustands-Bucket %1 bleibt erhalten, weil ihm die Bootstrap-Tags dieses Projekts fehlen. Lassen Sie --delete-state weg.</translation>
    </message>
    <message>
        <source>The state bucket %1 is kept, because it also holds %2. Leave out --delete-state.</source>
        <translation>Der Zustands-Bucket %1 bleibt erhalten, weil er auch %2 enthält. Lassen Sie --delete-state weg.</translation>
    </message>
    <message>
        <source>What bootstrap created is kept. %1</source>
        <translation>Was bootstrap erstellt hat, bleibt erhalten. %1</translation>
    </message>
    <message>
        <source>Nothing was removed: no resource has the tags of this project&apos;s bootstrap, and %1 has no state with resources.</source>
        <translation>Es wurde nichts entfernt: Keine Ressource hat die Bootstrap-Tags dieses Projekts, und %1 enthält keinen Zustand mit Ressourcen.</translation>
    </message>
    <message>
        <source>Before you deploy this project again, remove %1 from addl_security_groups in %2.</source>
        <translation>Bevor Sie dieses Projekt erneut bereitstellen, entfernen Sie %1 aus addl_security_groups in %2.</translation>
    </message>
    <message>
        <source>What bootstrap created was removed, except: %1.</source>
        <translation>Was bootstrap erstellt hat, wurde entfernt, außer: %1.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is neither declared nor deployed. Check the name and --target.</source>
        <translation>„%1“ ist weder deklariert noch bereitgestellt. Prüfen Sie den Namen und --target.</translation>
    </message>
    <message>
        <source>Removed %1 in %2.</source>
        <translation>%1 wurde in %2 entfernt.</translation>
    </message>
    <message>
        <source>The next apply stops managing %1, which stays in AWS.</source>
        <translation>Nach dem nächsten Anwenden wird %1 nicht mehr verwaltet und bleibt in AWS.</translation>
    </message>
    <message>
        <source>The next apply deletes %1.</source>
        <translation>Das nächste Anwenden löscht %1.</translation>
    </message>
    <message>
        <source>The project&apos;s ID is %1 already. Pass a new one.</source>
        <translation>Die ID des Projekts ist bereits %1. Geben Sie eine neue an.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; cannot be an ID. Use up to 24 lowercase letters, digits and hyphens, starting with a letter.</source>
        <translation>„%1“ ist keine gültige ID. Verwenden Sie bis zu 24 Kleinbuchstaben, Ziffern und Bindestriche, beginnend mit einem Buchstaben.</translation>
    </message>
    <message>
        <source>Cannot move %1 to %2. Check the permissions.</source>
        <translation>%1 kann nicht nach %2 verschoben werden. Prüfen Sie die Berechtigungen.</translation>
    </message>
    <message>
        <source>Project &apos;%1&apos; uses the name &apos;%2&apos;, too. Choose another ID.</source>
        <translation>Auch das Projekt „%1“ verwendet den Namen „%2“. Wählen Sie eine andere ID.</translation>
    </message>
    <message>
        <source>This directory is now the project &apos;%1&apos;, which has no resources yet. Nothing in AWS was changed.</source>
        <translation>Dieses Verzeichnis ist jetzt das Projekt „%1“, das noch keine Ressourcen hat. In AWS wurde nichts geändert.</translation>
    </message>
    <message>
        <source>The meta-state and local states of &apos;%1&apos; are in %2. Keep them if no other directory has them.</source>
        <translation>Der Meta-Zustand und die lokalen Zustände von „%1“ liegen in %2. Bewahren Sie sie auf, wenn kein anderes Verzeichnis sie enthält.</translation>
    </message>
    <message>
        <source>Edited: %1</source>
        <translation>Geändert: %1</translation>
    </message>
    <message>
        <source>Nothing was changed, because the project would not be valid: %1</source>
        <translation>Es wurde nichts geändert, weil das Projekt ungültig wäre: %1</translation>
    </message>
    <message>
        <source>This is a shallow clone, and its history could not be fetched. Run `git fetch --unshallow`, and try again.</source>
        <translation>Dies ist ein flacher Klon, und sein Verlauf konnte nicht geholt werden. Führen Sie `git fetch --unshallow` aus und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>EC2 has no console output of instance &apos;%1&apos;. After a start, that can take a few minutes.</source>
        <translation>EC2 hat keine Konsolenausgabe der Instanz „%1“. Nach einem Start kann das einige Minuten dauern.</translation>
    </message>
    <message>
        <source>This log is simulated, because no instance runs in the sandbox.</source>
        <translation>Dieses Protokoll ist simuliert, weil in der Sandbox keine Instanz läuft.</translation>
    </message>
    <message>
        <source>Instance %1 has just started. Waiting for its SSM agent.</source>
        <translation>Die Instanz %1 wurde gerade gestartet. Es wird auf ihren SSM-Agenten gewartet.</translation>
    </message>
    <message>
        <source>Requested a reboot of instance %1. `console-log` shows its progress.</source>
        <translation>Ein Neustart der Instanz %1 wurde angefordert. `console-log` zeigt den Fortschritt.</translation>
    </message>
    <message>
        <source>Would reboot instance %1.</source>
        <translation>Die Instanz %1 würde neu gestartet.</translation>
    </message>
    <message>
        <source>Reboot %1? This ends every session and program. All disks are kept.</source>
        <translation>%1 neu starten? Das beendet alle Sitzungen und Programme. Alle Datenträger bleiben erhalten.</translation>
    </message>
    <message>
        <source>%1 holds the data of storage &apos;%2&apos;, which has no volume now. Restore or remove that storage first.</source>
        <translation>%1 enthält die Daten des Speichers „%2“, der derzeit kein Volume hat. Stellen Sie diesen Speicher zuerst wieder her oder entfernen Sie ihn.</translation>
    </message>
    <message>
        <source>Its entry was taken from the newest commit that has it.</source>
        <translation>Der Eintrag stammt aus dem neuesten Commit, der ihn enthält.</translation>
    </message>
    <message>
        <source>Restored &apos;%1&apos; in %2. The next apply imports its resource.</source>
        <translation>„%1“ wurde in %2 wiederhergestellt. Das nächste Anwenden importiert die Ressource.</translation>
    </message>
    <message>
        <source>The %1 was kept in AWS, and is no longer managed. To delete it, first run `%2` and apply.</source>
        <translation>%1 blieb in AWS erhalten und wird nicht mehr verwaltet. Führen Sie zum Löschen zuerst `%2` aus und wenden Sie an.</translation>
    </message>
    <message>
        <source>Until then, `%1` takes this back.</source>
        <translation>Bis dahin nimmt `%1` dies zurück.</translation>
    </message>
    <message>
        <source>Project &apos;%1&apos; is now &apos;%2&apos;. Roles and states keep their names. The next apply updates the tags.</source>
        <translation>Das Projekt „%1“ heißt jetzt „%2“. Rollen und Zustände behalten ihre Namen. Das nächste Anwenden aktualisiert die Tags.</translation>
    </message>
    <message>
        <source>Waiting for the report of instance %1 (%2)</source>
        <translation>Warten auf den Bericht der Instanz %1 (%2)</translation>
    </message>
    <message>
        <source>Waiting for instance %1: %2</source>
        <translation>Warten auf die Instanz %1: %2</translation>
    </message>
    <message>
        <source>Renamed &apos;%1&apos; to &apos;%2&apos; in %3. The account keeps its uid and its files.</source>
        <translation>„%1“ wurde in %3 in „%2“ umbenannt. Das Konto behält seine UID und seine Dateien.</translation>
    </message>
    <message>
        <source>The AMI of instance &apos;%1&apos; needs a root volume of %2 GiB. Raise its `root_volume_size`, or remove that key.</source>
        <translation>Das AMI der Instanz „%1“ benötigt ein Root-Volume von %2 GiB. Erhöhen Sie ihre `root_volume_size` oder entfernen Sie den Schlüssel.</translation>
    </message>
    <message>
        <source>The next apply replaces instance %1. Its homes and storages are kept; its root volume is not.</source>
        <translation>Das nächste Anwenden ersetzt Instanz %1. Ihre Home-Verzeichnisse und Speicher bleiben erhalten, ihr Root-Volume nicht.</translation>
    </message>
    <message>
        <source>Cannot check the backups and schedules: %1</source>
        <translation>Backups und Zeitpläne lassen sich nicht prüfen: %1</translation>
    </message>
    <message>
        <source>there is no instance to log in to, so nothing was written</source>
        <translation>es gibt keine Instanz zum Anmelden, daher wurde nichts geschrieben</translation>
    </message>
    <message>
        <source>portable entries find an instance by the project&apos;s tag. Set `csis_config_tag: true` under `config`, and apply.</source>
        <translation>portable Einträge finden eine Instanz über das Tag des Projekts. Setzen Sie `csis_config_tag: true` unter `config` und wenden Sie das an.</translation>
    </message>
    <message>
        <source>ssh-config: instance &apos;%1&apos; is left out, because it is ephemeral or its runtime has no `session_mechanism`</source>
        <translation>ssh-config: Instanz „%1“ wird ausgelassen, weil sie kurzlebig ist oder ihre Runtime keinen `session_mechanism` hat</translation>
    </message>
    <message>
        <source>instances &apos;%1&apos; and &apos;%2&apos; have the same Name tag, so an entry cannot tell them apart. Change one under `tags`.</source>
        <translation>die Instanzen „%1“ und „%2“ haben dasselbe Name-Tag, daher kann ein Eintrag sie nicht unterscheiden. Ändern Sie eines unter `tags`.</translation>
    </message>
    <message>
        <source>%1 was not written by this command, so it is kept. Choose another directory with --export.</source>
        <translation>%1 wurde nicht von diesem Befehl geschrieben und bleibt daher erhalten. Wählen Sie mit --export ein anderes Verzeichnis.</translation>
    </message>
    <message>
        <source>Would write to %1: %2</source>
        <translation>Würde nach %1 schreiben: %2</translation>
    </message>
    <message>
        <source>Wrote to %1: %2</source>
        <translation>Nach %1 geschrieben: %2</translation>
    </message>
    <message>
        <source>Not checked: %1</source>
        <translation>Nicht geprüft: %1</translation>
    </message>
    <message>
        <source>The account is not ready, so nothing was changed.</source>
        <translation>Das Konto ist nicht bereit, daher wurde nichts geändert.</translation>
    </message>
    <message>
        <source>If this check is wrong for your account, pass --no-readiness-check.</source>
        <translation>Falls diese Prüfung für Ihr Konto nicht zutrifft, übergeben Sie --no-readiness-check.</translation>
    </message>
    <message>
        <source>Continue anyway</source>
        <translation>Trotzdem fortfahren</translation>
    </message>
    <message>
        <source>no instance lacks its address</source>
        <translation>keiner Instanz fehlt ihre Adresse</translation>
    </message>
    <message>
        <source>The endpoints are kept, because these instances have no `internet` yet and may use them: %1.</source>
        <translation>Die Endpunkte bleiben erhalten, weil diese Instanzen noch kein `internet` haben und sie nutzen könnten: %1.</translation>
    </message>
    <message>
        <source>bootstrap: the project&apos;s buckets are named after its account. Add `account_id: &quot;%1&quot;` to csis.yaml, or run bootstrap without --plan, which adds it.</source>
        <translation>bootstrap: Die Buckets des Projekts sind nach seinem Konto benannt. Ergänzen Sie `account_id: &quot;%1&quot;` in csis.yaml oder führen Sie bootstrap ohne --plan aus, das dies erledigt.</translation>
    </message>
    <message>
        <source>Added `account_id` to csis.yaml, which names its buckets. Commit that.</source>
        <translation>`account_id` wurde in csis.yaml ergänzt und benennt die Buckets. Committen Sie das.</translation>
    </message>
    <message>
        <source>Untested: %1</source>
        <translation>Nicht getestet: %1</translation>
    </message>
    <message>
        <source>the subnet has no route to the internet</source>
        <translation>das Subnetz hat keine Route ins Internet</translation>
    </message>
    <message>
        <source>Waiting for the stop at %1 UTC.</source>
        <translation>Warte auf den Stopp um %1 UTC.</translation>
    </message>
    <message>
        <source>the instance did not stop</source>
        <translation>die Instanz hat nicht gestoppt</translation>
    </message>
    <message>
        <source>Steps that could not be tested: %1.</source>
        <translation>Schritte, die sich nicht testen ließen: %1.</translation>
    </message>
    <message>
        <source>%1 is not installed</source>
        <translation>%1 ist nicht installiert</translation>
    </message>
    <message>
        <source>logged in as &apos;%1&apos; instead of %2</source>
        <translation>als „%1“ statt als %2 angemeldet</translation>
    </message>
    <message>
        <source>It is unknown whether more is billed: %1</source>
        <translation>Ob weitere Kosten anfallen, ist unbekannt: %1</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is declared, with the backups and protection of its original. The next apply restores it from %2. To read it, add it to an instance&apos;s `storages`.</source>
        <translation>Speicher &apos;%1&apos; ist deklariert, mit den Backups und dem Schutz des Originals. Das nächste Anwenden stellt ihn aus %2 wieder her. Um ihn zu lesen, fügen Sie ihn den `storages` einer Instanz hinzu.</translation>
    </message>
    <message>
        <source>No commit has its entry, so it was rebuilt from meta-state. Check it: that lacks comments, and settings that were never recorded.</source>
        <translation>Kein Commit enthält den Eintrag, daher wurde er aus dem Meta-Zustand rekonstruiert. Prüfen Sie ihn: Dort fehlen Kommentare und nie aufgezeichnete Einstellungen.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is not declared.</source>
        <translation>Speicher &apos;%1&apos; ist nicht deklariert.</translation>
    </message>
    <message>
        <source>The volume of storage &apos;%1&apos; (%2) is already gone, so no snapshot is taken.</source>
        <translation>Das Volume von Speicher &apos;%1&apos; (%2) existiert nicht mehr, daher entsteht kein Snapshot.</translation>
    </message>
    <message>
        <source>It has no snapshot.</source>
        <translation>Es gibt keinen Snapshot davon.</translation>
    </message>
    <message>
        <source>Its newest snapshot is %1.</source>
        <translation>Sein neuester Snapshot ist %1.</translation>
    </message>
    <message>
        <source>Fix the cause, and apply again.</source>
        <translation>Beheben Sie die Ursache und wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>its published declaration is incomplete</source>
        <translation>ihre veröffentlichte Deklaration ist unvollständig</translation>
    </message>
    <message>
        <source>it gave no report (%1)</source>
        <translation>sie hat keinen Bericht geliefert (%1)</translation>
    </message>
    <message>
        <source>the account of %1 could not be changed</source>
        <translation>das Konto von %1 konnte nicht geändert werden</translation>
    </message>
    <message>
        <source>it is stopped, and does not fetch its accounts at boot</source>
        <translation>sie ist gestoppt und ruft ihre Konten beim Start nicht ab</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; exists already. Choose another name, or use --in-place.</source>
        <translation>Der Speicher „%1“ existiert bereits. Wählen Sie einen anderen Namen oder verwenden Sie --in-place.</translation>
    </message>
    <message>
        <source>%1 is a snapshot of a root volume. Restore it with --as NAME.</source>
        <translation>%1 ist der Snapshot eines Root-Volumes. Stellen Sie ihn mit --as NAME wieder her.</translation>
    </message>
    <message>
        <source>The next apply takes a snapshot of storage &apos;%1&apos; (%2), and then replaces its data with %3, taken at %4.</source>
        <translation>Das nächste Anwenden erstellt einen Snapshot des Speichers „%1“ (%2) und ersetzt dann seine Daten durch %3 vom %4.</translation>
    </message>
    <message>
        <source>Until then, removing `snapshot_id` and `replaces_volume` from its entry takes this back.</source>
        <translation>Bis dahin nehmen Sie das zurück, indem Sie `snapshot_id` und `replaces_volume` aus seinem Eintrag entfernen.</translation>
    </message>
    <message>
        <source>%1 is stopped, and updates its mounts when it starts</source>
        <translation>%1 ist gestoppt und aktualisiert ihre Einhängepunkte beim Start</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>Once you approve, this is revoked before anything else: %1.</source>
        <translation>Nach Ihrer Freigabe wird zuerst dies entzogen: %1.</translation>
    </message>
    <message>
        <source>the errors in the configuration may concern its users</source>
        <translation>die Fehler in der Konfiguration könnten ihre Benutzer betreffen</translation>
    </message>
    <message>
        <source>the reviewed run did not have this revocation</source>
        <translation>der geprüfte Lauf enthielt diesen Entzug nicht</translation>
    </message>
    <message>
        <source>that takes a complete apply with live updates</source>
        <translation>das erfordert ein vollständiges Anwenden mit Live-Aktualisierungen</translation>
    </message>
    <message>
        <source>The rest cannot be applied. Revoke %1 anyway?</source>
        <translation>Der Rest kann nicht angewendet werden. Trotzdem %1 entziehen?</translation>
    </message>
    <message>
        <source>The revocation</source>
        <translation>Der Entzug</translation>
    </message>
    <message>
        <source>the answer was no</source>
        <translation>die Antwort war Nein</translation>
    </message>
    <message>
        <source>This checkout may not know every instance. Apply again after you have pulled.</source>
        <translation>Dieser Checkout kennt vielleicht nicht jede Instanz. Holen Sie die Änderungen und wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>Revoked on %1: %2.</source>
        <translation>Auf %1 entzogen: %2.</translation>
    </message>
    <message>
        <source>Revoked on %1 (simulated): %2.</source>
        <translation>Auf %1 entzogen (simuliert): %2.</translation>
    </message>
    <message>
        <source>%1 is stopped. It revokes this when it starts: %2.</source>
        <translation>%1 ist gestoppt. Beim Start wird dies entzogen: %2.</translation>
    </message>
    <message>
        <source>Not yet revoked on %1: %2. Cause: %3.</source>
        <translation>Auf %1 noch nicht entzogen: %2. Ursache: %3.</translation>
    </message>
    <message>
        <source>meta-state is not up to date</source>
        <translation>der Meta-Zustand ist nicht aktuell</translation>
    </message>
    <message>
        <source>%1 was launched with other `userdata` than &apos;%2&apos; has now. Run again with --discard %1.</source>
        <translation>%1 wurde mit anderen `userdata` gestartet, als „%2“ jetzt hat. Starten Sie erneut mit --discard %1.</translation>
    </message>
    <message>
        <source>A killed apply left %1 for instance &apos;%2&apos;.
Type its name to keep it, or press Enter for other choices:</source>
        <translation>Ein abgebrochener Lauf hat %1 für die Instanz „%2“ hinterlassen.
Geben Sie ihren Namen ein, um sie zu behalten, oder drücken Sie die Eingabetaste für andere Möglichkeiten:</translation>
    </message>
    <message>
        <source>A killed apply left %1 for storage &apos;%2&apos;.
Type its name to replace it after a snapshot, or press Enter for other choices:</source>
        <translation>Ein abgebrochener Lauf hat %1 für den Speicher „%2“ hinterlassen.
Geben Sie seinen Namen ein, um ihn nach einem Snapshot zu ersetzen, oder drücken Sie die Eingabetaste für andere Möglichkeiten:</translation>
    </message>
    <message>
        <source>%1, which a killed apply left for %2, is replaced.</source>
        <translation>%1, von einem abgebrochenen Lauf für %2 hinterlassen, wird ersetzt.</translation>
    </message>
    <message>
        <source>%1, which a killed apply left, becomes %2.</source>
        <translation>%1, von einem abgebrochenen Lauf hinterlassen, wird zu %2.</translation>
    </message>
    <message>
        <source>The state of %1 is locked (%2).</source>
        <translation>Der Zustand von %1 ist gesperrt (%2).</translation>
    </message>
    <message>
        <source>Wait for that run. If it was killed, run again with --release-lock %1.</source>
        <translation>Warten Sie auf diesen Lauf. Wurde er abgebrochen, starten Sie erneut mit --release-lock %1.</translation>
    </message>
    <message>
        <source>That run was killed: release its lock</source>
        <translation>Der Lauf wurde abgebrochen: seine Sperre aufheben</translation>
    </message>
    <message>
        <source>If that is the run which was killed here, type release:</source>
        <translation>Ist das der Lauf, der hier abgebrochen wurde, geben Sie release ein:</translation>
    </message>
    <message>
        <source>%1: released the lock %2.</source>
        <translation>%1: Die Sperre %2 wurde aufgehoben.</translation>
    </message>
    <message>
        <source>no volume is still attached</source>
        <translation>kein Volume ist mehr angeschlossen</translation>
    </message>
    <message>
        <source>That failed: %1</source>
        <translation>Das ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>%1: going on without %2</source>
        <translation>%1: Es geht ohne %2 weiter</translation>
    </message>
    <message>
        <source>Type the user&apos;s name to grant it again, or press Enter for other choices:</source>
        <translation>Geben Sie den Benutzernamen ein, um den Zugang wieder zu gewähren, oder drücken Sie die Eingabetaste für andere Möglichkeiten:</translation>
    </message>
    <message>
        <source>These volumes have a final snapshot: %1.
Type yes to restore them all, or press Enter for other choices:</source>
        <translation>Diese Volumes haben einen letzten Snapshot: %1.
Geben Sie yes ein, um alle wiederherzustellen, oder drücken Sie die Eingabetaste für andere Möglichkeiten:</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; is restored from snapshot %2, which is kept.</source>
        <translation>Der Speicher „%1“ wird aus dem Snapshot %2 wiederhergestellt, der erhalten bleibt.</translation>
    </message>
    <message>
        <source>NOT REVIEWED: the configuration or what is deployed has changed since the review. Plan again and review that plan.</source>
        <translation>NOT REVIEWED: Die Konfiguration oder die Bereitstellung hat sich seit der Prüfung geändert. Planen Sie erneut und prüfen Sie diesen Plan.</translation>
    </message>
    <message>
        <source>NOT REVIEWED: the plan goes beyond the reviewed changes of %1. Plan again and review that plan.</source>
        <translation>NOT REVIEWED: Der Plan geht über die geprüften Änderungen von %1 hinaus. Planen Sie erneut und prüfen Sie diesen Plan.</translation>
    </message>
    <message>
        <source>not part of this pass</source>
        <translation>gehört nicht zu diesem Durchgang</translation>
    </message>
    <message>
        <source>done in an earlier pass</source>
        <translation>in einem früheren Durchgang erledigt</translation>
    </message>
    <message>
        <source>--keep and --id are for storages and instances. A user&apos;s files are always kept.</source>
        <translation>--keep und --id gelten für Speicher und Instanzen. Die Dateien eines Benutzers bleiben immer erhalten.</translation>
    </message>
    <message>
        <source>Removed user &apos;%1&apos; in %2.</source>
        <translation>Der Benutzer „%1“ wurde in %2 entfernt.</translation>
    </message>
    <message>
        <source>They keep their access until you run `%1`. Their files are kept.</source>
        <translation>Der Zugang bleibt bestehen, bis Sie `%1` ausführen. Die Dateien bleiben erhalten.</translation>
    </message>
    <message>
        <source>The instance &apos;%1&apos; (%2) is already terminated, so no snapshot is taken.</source>
        <translation>Die Instanz „%1“ (%2) ist bereits beendet, daher wird kein Snapshot erstellt.</translation>
    </message>
    <message>
        <source>Not checked: whether %1 has a backup policy already. Cause: %2</source>
        <translation>Nicht geprüft: ob %1 schon eine Sicherungsrichtlinie hat. Ursache: %2</translation>
    </message>
    <message>
        <source>waits for the storages</source>
        <translation>wartet auf die Speicher</translation>
    </message>
    <message>
        <source>The permissions boundary must allow Systems Manager too.</source>
        <translation>Auch die Berechtigungsgrenze muss Systems Manager erlauben.</translation>
    </message>
    <message>
        <source>Waiting until AWS has capacity for instance %1.</source>
        <translation>Warten, bis AWS Kapazität für die Instanz %1 hat.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is in %2 already.</source>
        <translation>Die Instanz „%1“ ist bereits in %2.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is declared in %2, and nothing has to move.</source>
        <translation>Die Instanz „%1“ ist in %2 deklariert, und nichts muss verschoben werden.</translation>
    </message>
    <message>
        <source>Only an instance in a default subnet can move. With separate files, its runtime also needs `networking.instance_zones: true`.</source>
        <translation>Nur eine Instanz in einem Standardsubnetz lässt sich verschieben. Mit getrennten Dateien braucht ihre Runtime auch `networking.instance_zones: true`.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a zone of %2. Write one such as %2b.</source>
        <translation>„%1“ ist keine Zone von %2. Schreiben Sie zum Beispiel %2b.</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is protected, and a move replaces it. First apply it with `protect: false`.</source>
        <translation>„%1“ ist geschützt und würde beim Verschieben ersetzt. Wenden Sie zuerst `protect: false` an.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; has changes that are not applied or recorded. Apply first.</source>
        <translation>Der Speicher „%1“ hat Änderungen, die nicht angewendet oder aufgezeichnet sind. Wenden Sie sie zuerst an.</translation>
    </message>
    <message>
        <source>AWS does not offer %1 in %2. Choose from: %3.</source>
        <translation>AWS bietet %1 in %2 nicht an. Wählen Sie aus: %3.</translation>
    </message>
    <message>
        <source>Stop instance &apos;%1&apos; and take snapshots of its volumes? This ends its sessions and erases instance store disks. Its root volume will not move, and %2 may have no capacity either.</source>
        <translation>Instanz „%1“ stoppen und Snapshots ihrer Volumes erstellen? Das beendet ihre Sitzungen und löscht den Instance-Speicher. Ihr Root-Volume zieht nicht mit um, und auch in %2 kann Kapazität fehlen.</translation>
    </message>
    <message>
        <source>Started snapshot %1 of storage &apos;%2&apos;.</source>
        <translation>Snapshot %1 des Speichers „%2“ gestartet.</translation>
    </message>
    <message>
        <source>The project has no AWS instance named &apos;%1&apos;.</source>
        <translation>Das Projekt hat keine AWS-Instanz namens „%1“.</translation>
    </message>
    <message>
        <source>bootstrap has finished, but this is left:</source>
        <translation>bootstrap ist fertig, aber Folgendes ist offen:</translation>
    </message>
    <message>
        <source>bootstrap has nothing to change, but this is left:</source>
        <translation>bootstrap hat nichts zu ändern, aber Folgendes ist offen:</translation>
    </message>
    <message>
        <source>The budget %1 was left alone, because it does not have this project&apos;s tag.</source>
        <translation>Das Budget %1 blieb unverändert, weil es das Tag dieses Projekts nicht hat.</translation>
    </message>
    <message>
        <source>The budget %1 was left out, so do not rely on its mail: %2</source>
        <translation>Das Budget %1 wurde ausgelassen; verlassen Sie sich nicht auf seine E-Mails: %2</translation>
    </message>
    <message>
        <source>The role %1 keeps the boundary %2, which this project did not set.</source>
        <translation>Die Rolle %1 behält die Berechtigungsgrenze %2, die dieses Projekt nicht gesetzt hat.</translation>
    </message>
    <message>
        <source>The role %1 loses the boundary %2, which this project no longer declares.</source>
        <translation>Die Rolle %1 verliert die Berechtigungsgrenze %2, die dieses Projekt nicht mehr deklariert.</translation>
    </message>
    <message>
        <source>AWS rejected the change of the budget, so do not rely on its mail. Everything else was applied.</source>
        <translation>AWS hat die Änderung des Budgets abgelehnt; verlassen Sie sich nicht auf seine E-Mails. Alles andere wurde angewendet.</translation>
    </message>
    <message>
        <source>EXPOSURE: every user of the instances would get %1. Check that this does not let them read the state, and then pass --allow-change %2=policy.</source>
        <translation>EXPOSURE: Jeder Benutzer der Instanzen erhielte %1. Prüfen Sie, dass sich damit der State nicht lesen lässt, und übergeben Sie dann --allow-change %2=policy.</translation>
    </message>
    <message>
        <source>The sandbox has no bill.</source>
        <translation>Die Sandbox hat keine Rechnung.</translation>
    </message>
    <message>
        <source>Still on an older AMI: %1. Use `%2`, then apply.</source>
        <translation>Noch auf einem älteren AMI: %1. Verwenden Sie `%2` und wenden Sie dann an.</translation>
    </message>
    <message>
        <source>%1: %2 (see `%3`)</source>
        <translation>%1: %2 (siehe `%3`)</translation>
    </message>
    <message>
        <source>its settings are invalid; run `%1`</source>
        <translation>seine Einstellungen sind ungültig; führen Sie `%1` aus</translation>
    </message>
    <message>
        <source>The sandbox has no endpoint on this computer. Restart it with `%1`.</source>
        <translation>Die Sandbox hat keinen Endpunkt auf diesem Computer. Starten Sie sie mit `%1` neu.</translation>
    </message>
    <message>
        <source>connect: instance &apos;%1&apos; (%2) is %3, not running; run `%4`</source>
        <translation>connect: Die Instanz &apos;%1&apos; (%2) läuft nicht, sondern hat den Zustand %3; führen Sie `%4` aus</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; was applied but does not exist. If another checkout removed it, pull or run `%2`.</source>
        <translation>Speicher &apos;%1&apos; wurde angewendet, existiert aber nicht. Wenn ein anderer Checkout ihn entfernt hat, holen Sie die Änderungen oder führen Sie `%2` aus.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is not pinned to an AMI. Use `%2`.</source>
        <translation>Instanz „%1“ ist auf kein AMI festgelegt. Verwenden Sie `%2`.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is being upgraded. To undo that, use `%2`.</source>
        <translation>Instanz &apos;%1&apos; wird aktualisiert. `%2` macht das rückgängig.</translation>
    </message>
    <message>
        <source>If another checkout replaced it, pull or run `%1`.</source>
        <translation>Wenn ein anderer Checkout sie ersetzt hat, holen Sie dessen Commits oder führen Sie `%1` aus.</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos; has not been launched in AWS, only in the sandbox; use --target sandbox</source>
        <translation>Instanz &apos;%1&apos; wurde nicht in AWS gestartet, nur in der Sandbox; verwenden Sie --target sandbox</translation>
    </message>
    <message>
        <source>instance &apos;%1&apos; has not been launched; run `%2` first</source>
        <translation>die Instanz &apos;%1&apos; wurde noch nicht gestartet; führen Sie zuerst `%2` aus</translation>
    </message>
    <message>
        <source>%1. It stays unconfirmed; see `%2` and `%3`.</source>
        <translation>%1. Sie bleibt unbestätigt; siehe `%2` und `%3`.</translation>
    </message>
    <message>
        <source>its userdata failed (%1). It runs only once; see `%2`, and use `%3` to run it again.</source>
        <translation>ihr userdata ist fehlgeschlagen (%1). Es läuft nur einmal; siehe `%2`. Mit `%3` läuft es erneut.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is stopped, and could mistake the restored storage &apos;%2&apos; for its original when it boots. Run `%3`, and apply again.</source>
        <translation>Die Instanz „%1“ ist gestoppt und könnte beim Start den wiederhergestellten Speicher „%2“ mit dem Original verwechseln. Führen Sie `%3` aus, und wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>Instance %1 is %2, so it cannot reboot. Use `%3`.</source>
        <translation>Die Instanz %1 ist %2 und kann daher nicht neu starten. Verwenden Sie `%3`.</translation>
    </message>
    <message>
        <source>The role %1 does not exist, so the backups or schedules of %2 do not run. Run `%3`, and then `%4`.</source>
        <translation>Die Rolle %1 existiert nicht, daher laufen die Backups oder Zeitpläne von %2 nicht. Führen Sie `%3` und dann `%4` aus.</translation>
    </message>
    <message>
        <source>The backup policy %1 of storage &apos;%2&apos; is in error (%3), so it takes and deletes no snapshots. Fix the cause, and run `%4` to enable it again.</source>
        <translation>Die Sicherungsrichtlinie %1 von Speicher &apos;%2&apos; ist fehlerhaft (%3) und erstellt und löscht daher keine Snapshots. Beheben Sie die Ursache und führen Sie `%4` aus, um sie wieder zu aktivieren.</translation>
    </message>
    <message>
        <source>Meta-state has no volume ID for storage &apos;%1&apos;. Run `%2` to record it.</source>
        <translation>Der Meta-Zustand enthält keine Volume-ID für den Speicher „%1“. Führen Sie `%2` aus, um sie aufzuzeichnen.</translation>
    </message>
    <message>
        <source>The volume of storage &apos;%1&apos; no longer exists. To restore it, run `%2`.</source>
        <translation>Das Volume des Speichers „%1“ existiert nicht mehr. Stellen Sie es mit `%2` wieder her.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; has no active volume to replace. Use `%2`, or --as NAME.</source>
        <translation>Der Speicher „%1“ hat kein aktives Volume, das ersetzt werden könnte. Verwenden Sie `%2` oder --as NAME.</translation>
    </message>
    <message>
        <source>%1 is not among the snapshots that `%2` shows. Nothing was deleted.</source>
        <translation>%1 gehört nicht zu den Snapshots, die `%2` zeigt. Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>The volume of storage &apos;%1&apos; no longer exists, so %2 may be its only copy. Run `%3`, or restore or remove the storage first.</source>
        <translation>Das Volume des Speichers „%1“ existiert nicht mehr, daher ist %2 vielleicht die einzige Kopie. Führen Sie `%3` aus, oder stellen Sie den Speicher zuerst wieder her oder entfernen Sie ihn.</translation>
    </message>
    <message>
        <source>ssh-config: warning: the project has no user &apos;%1&apos;</source>
        <translation>ssh-config: Warnung: Das Projekt hat keinen Benutzer &apos;%1&apos;</translation>
    </message>
    <message>
        <source>Send the directory to the member, and attach the policy from `%1` to their IAM user or role.</source>
        <translation>Senden Sie das Verzeichnis an das Mitglied und hängen Sie die Richtlinie aus `%1` an dessen IAM-Benutzer oder -Rolle an.</translation>
    </message>
    <message>
        <source>The last volume of storage &apos;%1&apos; has no final snapshot. If `%2` shows another, pass it with --snapshot.</source>
        <translation>Vom letzten Volume des Speichers „%1“ gibt es keinen abschließenden Snapshot. Wenn `%2` einen anderen zeigt, geben Sie ihn mit --snapshot an.</translation>
    </message>
    <message>
        <source>Storage &apos;%1&apos; exists. To get earlier data back, use `%2` and `%3`, or --as NAME instead of --in-place.</source>
        <translation>Speicher &apos;%1&apos; existiert. Frühere Daten erhalten Sie mit `%2` und `%3` zurück, oder mit --as NAME statt --in-place.</translation>
    </message>
    <message>
        <source>Restored &apos;%1&apos; in %2. Run `%3` to check that nothing changes.</source>
        <translation>„%1“ wurde in %2 wiederhergestellt. Prüfen Sie mit `%3`, dass sich nichts ändert.</translation>
    </message>
    <message>
        <source>No removal of instance &apos;%1&apos; is pending. If it was terminated, declare it again; `%2` shows the snapshots of its root volume.</source>
        <translation>Für die Instanz „%1“ steht keine Löschung aus. Wenn sie beendet wurde, deklarieren Sie sie erneut; `%2` zeigt die Snapshots ihres Root-Volumes.</translation>
    </message>
    <message>
        <source>The next apply re-creates instance &apos;%1&apos; and its volumes in %2. Do not start it before that. To take this back, run `%3` with the zone that it is in.</source>
        <translation>Das nächste Anwenden erstellt die Instanz „%1“ und ihre Volumes in %2 neu. Starten Sie sie vorher nicht. Um das zurückzunehmen, führen Sie `%3` mit ihrer jetzigen Zone aus.</translation>
    </message>
    <message>
        <source>AWS no longer lists instance %1, which may have run since the snapshot of &apos;%2&apos;. Run `%3` again, so that no data stays behind.</source>
        <translation>AWS führt Instanz %1 nicht mehr auf; sie kann seit dem Snapshot von &apos;%2&apos; gelaufen sein. Führen Sie `%3` erneut aus, damit keine Daten zurückbleiben.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; has run since the snapshot of &apos;%2&apos;, so the move would leave data behind. Run `%3` again.</source>
        <translation>Die Instanz „%1“ lief seit dem Snapshot von „%2“, daher blieben beim Verschieben Daten zurück. Führen Sie `%3` erneut aus.</translation>
    </message>
    <message>
        <source>no commit of this checkout has that access, so pull, or confirm it by running `%1` without --yes</source>
        <translation>kein Commit dieses Checkouts hat diesen Zugang; holen Sie die Änderungen, oder bestätigen Sie es, indem Sie `%1` ohne --yes ausführen</translation>
    </message>
    <message>
        <source>apply-check: the plan is encrypted and `gate_guards` is off, so a script cannot tell whether it is stale. Use `%1`.</source>
        <translation>apply-check: Der Plan ist verschlüsselt und `gate_guards` ist aus, daher kann ein Skript nicht erkennen, ob er veraltet ist. Verwenden Sie `%1`.</translation>
    </message>
    <message>
        <source>another checkout applied it in the meantime. Run `%1`.</source>
        <translation>ein anderer Checkout hat es inzwischen angewendet. Führen Sie `%1` aus.</translation>
    </message>
    <message>
        <source>base-image does not bake, and these builds are due: %1. Run `%2` first.</source>
        <translation>base-image erstellt keine Images, und diese Builds sind fällig: %1. Führen Sie zuerst `%2` aus.</translation>
    </message>
    <message>
        <source>--adopt is for an instance that --discard does not name. To keep a storage, run `%1`.</source>
        <translation>--adopt gilt für eine Instanz, die --discard nicht nennt. Einen Speicher behalten Sie mit `%1`.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is stopped, and would still try to mount &apos;%2&apos; when it boots. Run `%3`, and apply again.</source>
        <translation>Die Instanz „%1“ ist gestoppt und würde beim Start noch versuchen, „%2“ einzuhängen. Führen Sie `%3` aus und wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>These instances have an unencrypted root volume: %1. `%2` launches a new instance with an encrypted one; the files on the old one are lost.</source>
        <translation>Diese Instanzen haben ein unverschlüsseltes Root-Volume: %1. `%2` startet eine neue Instanz mit einem verschlüsselten; die Dateien auf dem alten gehen verloren.</translation>
    </message>
    <message>
        <source>warning: meta-state has records that sandbox runs of an older version wrote. Move them with `%1`.</source>
        <translation>Warnung: Der Meta-Zustand enthält Einträge aus Sandbox-Läufen einer älteren Version. Verschieben Sie sie mit `%1`.</translation>
    </message>
    <message>
        <source>Snapshots do not expire; `%1` deletes one. Their cost is an upper limit, because AWS bills only the blocks in use.</source>
        <translation>Snapshots verfallen nicht; `%1` löscht einen. Ihre Kosten sind eine Obergrenze, weil AWS nur belegte Blöcke berechnet.</translation>
    </message>
    <message>
        <source>Instance &apos;%1&apos; is no longer managed, so it stays, with its storages and what `bootstrap` created. To include it, first run `%2` and apply.</source>
        <translation>Die Instanz „%1“ wird nicht mehr verwaltet und bleibt daher erhalten, mit ihren Speichern und dem, was `bootstrap` erstellt hat. Um sie einzuschließen, führen Sie zuerst `%2` aus und wenden Sie an.</translation>
    </message>
    <message>
        <source>Pull the latest commit. If that does not help, update meta-state with `%1`, which changes no resource.</source>
        <translation>Holen Sie den neuesten Commit. Wenn das nicht hilft, aktualisieren Sie den Meta-Zustand mit `%1`; das ändert keine Ressource.</translation>
    </message>
    <message>
        <source>%1 needs the role %2. Run `%3` to create it, and apply again.</source>
        <translation>%1 benötigt die Rolle %2. Legen Sie sie mit `%3` an, und wenden Sie erneut an.</translation>
    </message>
    <message>
        <source>To sign in, run `%1`. Without an account, add --target sandbox.</source>
        <translation>Führen Sie `%1` aus, um sich anzumelden. Ohne Konto ergänzen Sie --target sandbox.</translation>
    </message>
    <message>
        <source>A speculative plan needs a `generation_directory` inside the project. Change that setting, or run `%1`.</source>
        <translation>Ein spekulativer Plan braucht ein `generation_directory` innerhalb des Projekts. Ändern Sie diese Einstellung oder führen Sie `%1` aus.</translation>
    </message>
    <message>
        <source>The account is ready.</source>
        <translation>Das Konto ist bereit.</translation>
    </message>
    <message>
        <source>The account is ready. Next: %1</source>
        <translation>Das Konto ist bereit. Weiter mit: %1</translation>
    </message>
    <message>
        <source>Meta-state has no resource to keep for %1. Check --target. If another checkout applied it, run `%2` first.</source>
        <translation>Der Meta-Zustand kennt für %1 keine Ressource, die erhalten bleiben könnte. Prüfen Sie --target. Wenn eine andere Arbeitskopie sie erstellt hat, führen Sie zuerst `%2` aus.</translation>
    </message>
    <message>
        <source>Meta-state has no resource for it. If another checkout applied it, run `%1` and then this command again.</source>
        <translation>Der Meta-Zustand kennt dafür keine Ressource. Wenn eine andere Arbeitskopie sie erstellt hat, führen Sie `%1` und dann diesen Befehl erneut aus.</translation>
    </message>
    <message>
        <source>tfmodules/ is missing, but this project has run before. Restore the directory, or use this version&apos;s modules with `%1`.</source>
        <translation>tfmodules/ fehlt, aber dieses Projekt wurde schon ausgeführt. Stellen Sie das Verzeichnis wieder her, oder verwenden Sie mit `%1` die Module dieser Version.</translation>
    </message>
    <message>
        <source>A dry run does not create tfmodules/. Create it with `%1`.</source>
        <translation>Ein Probelauf erstellt tfmodules/ nicht. Erstellen Sie es mit `%1`.</translation>
    </message>
    <message>
        <source>Set `monthly_budget` and `budget_email` under `config`, and run `%1`.</source>
        <translation>Setzen Sie `monthly_budget` und `budget_email` unter `config` und führen Sie `%1` aus.</translation>
    </message>
    <message>
        <source>The budget does not exist yet. Run `%1`.</source>
        <translation>Das Budget existiert noch nicht. Führen Sie `%1` aus.</translation>
    </message>
    <message>
        <source>Restore account_id, or start over with `%1`.</source>
        <translation>Setzen Sie account_id zurück oder beginnen Sie mit `%1` neu.</translation>
    </message>
    <message>
        <source>release refused: meta-state has image tests that the sandbox simulated. Run `%1` first.</source>
        <translation>Freigabe abgelehnt: Der Meta-Zustand enthält von der Sandbox simulierte Image-Tests. Führen Sie zuerst `%1` aus.</translation>
    </message>
    <message>
        <source>States outside a local backend were not moved. Check them for sandbox resources before a real run, and run `%1`.</source>
        <translation>Zustände außerhalb eines lokalen Backends wurden nicht verschoben. Prüfen Sie sie vor einem echten Lauf auf Sandbox-Ressourcen und führen Sie `%1` aus.</translation>
    </message>
    <message>
        <source>the sandbox is not running; start it with `%1`</source>
        <translation>die Sandbox läuft nicht; starten Sie sie mit `%1`</translation>
    </message>
    <message>
        <source>The backend settings have errors. Run `%1` to see them.</source>
        <translation>Die Backend-Einstellungen enthalten Fehler. `%1` zeigt sie an.</translation>
    </message>
    <message>
        <source>If it was terminated, run `%1` and apply.</source>
        <translation>Wenn sie beendet wurde, führen Sie `%1` aus und wenden Sie an.</translation>
    </message>
    <message>
        <source>unmount of %1 on %2 failed: %3; if it is already unmounted, run `%4`</source>
        <translation>Das Aushängen von %1 auf %2 ist fehlgeschlagen: %3; wenn es bereits ausgehängt ist, führen Sie `%4` aus</translation>
    </message>
    <message>
        <source>What will be deleted has an estimated cost of %1. Snapshots that are kept are still billed.</source>
        <translation>Was gelöscht wird, kostet geschätzt %1. Snapshots, die erhalten bleiben, werden weiter berechnet.</translation>
    </message>
    <message>
        <source>An instance or a storage had the name &apos;%1&apos;, so nothing was changed. To remove the user, run `%2`.</source>
        <translation>Eine Instanz oder ein Speicher hatte den Namen „%1“, daher wurde nichts geändert. Um den Benutzer zu entfernen, führen Sie `%2` aus.</translation>
    </message>
    <message>
        <source>AWS does not have instance %1. A colleague may have replaced it, or it was terminated.</source>
        <translation>AWS kennt die Instanz %1 nicht. Vielleicht hat jemand aus dem Team sie ersetzt, oder sie wurde beendet.</translation>
    </message>
    <message>
        <source>%1 is not running, so it cannot restart.</source>
        <translation>%1 läuft nicht und kann daher nicht neu starten.</translation>
    </message>
    <message>
        <source>Storage %1 has no volume now. Bring it back from this snapshot instead.</source>
        <translation>Der Speicher %1 hat derzeit kein Volume. Holen Sie ihn stattdessen aus diesem Snapshot zurück.</translation>
    </message>
    <message>
        <source>%1 is not among this project&apos;s snapshots. For any other snapshot, set `snapshot_id` on a new storage.</source>
        <translation>%1 gehört nicht zu den Snapshots dieses Projekts. Für jeden anderen Snapshot setzen Sie `snapshot_id` bei einem neuen Speicher.</translation>
    </message>
    <message>
        <source>The volume of %1 is not recorded yet. Apply first.</source>
        <translation>Das Volume von %1 ist noch nicht verzeichnet. Wenden Sie zuerst an.</translation>
    </message>
    <message>
        <source>A storage has this name already. Choose another.</source>
        <translation>Ein Speicher hat diesen Namen bereits. Wählen Sie einen anderen.</translation>
    </message>
    <message>
        <source>This is a snapshot of a root volume. Restore it as a new storage.</source>
        <translation>Das ist ein Snapshot eines Root-Volumes. Stellen Sie ihn als neuen Speicher wieder her.</translation>
    </message>
    <message>
        <source>Nothing could be checked. Sign in or fix the cause above, and check again.</source>
        <translation>Nichts konnte geprüft werden. Melden Sie sich an oder beheben Sie die oben genannte Ursache, und prüfen Sie erneut.</translation>
    </message>
    <message>
        <source>The last volume of storage %1 has no final snapshot. Name another of its snapshots.</source>
        <translation>Das letzte Volume des Speichers %1 hat keinen abschließenden Snapshot. Nennen Sie einen anderen seiner Snapshots.</translation>
    </message>
    <message>
        <source>Storage %1 exists. To get earlier data back, roll it back or restore a snapshot.</source>
        <translation>Der Speicher %1 existiert. Um frühere Daten zurückzubekommen, setzen Sie ihn zurück oder stellen Sie einen Snapshot wieder her.</translation>
    </message>
    <message>
        <source>No removal of instance %1 is pending. If it was terminated, add it again.</source>
        <translation>Für die Instanz %1 steht kein Entfernen aus. Wenn sie beendet wurde, fügen Sie sie erneut hinzu.</translation>
    </message>
    <message>
        <source>The IDs of the new resources could not be read, so the next run records them. Cause: %1</source>
        <translation>Die IDs der neuen Ressourcen konnten nicht gelesen werden, daher verzeichnet sie der nächste Lauf. Ursache: %1</translation>
    </message>
    <message>
        <source>this project</source>
        <translation>diesem Projekt</translation>
    </message>
    <message>
        <source>Wait for that run, unless it was killed.</source>
        <translation>Warten Sie auf diesen Lauf, sofern er nicht abgebrochen wurde.</translation>
    </message>
    <message>
        <source>Instance %1 is stopped, and must run for this change of its storages. Start it, and review again.</source>
        <translation>Die Instanz %1 ist gestoppt und muss für diese Änderung ihrer Speicher laufen. Starten Sie sie, und prüfen Sie erneut.</translation>
    </message>
    <message>
        <source>Get your colleagues&apos; changes. If that does not help, update the meta-state, which changes no resource.</source>
        <translation>Holen Sie die Änderungen Ihres Teams. Wenn das nicht hilft, aktualisieren Sie den Meta-Zustand; das ändert keine Ressource.</translation>
    </message>
    <message>
        <source>Backups or schedules need the role %1, which does not exist yet.</source>
        <translation>Sicherungen oder Zeitpläne brauchen die Rolle %1, die noch nicht existiert.</translation>
    </message>
    <message>
        <source>cannot confirm the AWS account of runtime &apos;%1&apos;: %2</source>
        <translation>das AWS-Konto der Runtime &apos;%1&apos; kann nicht bestätigt werden: %2</translation>
    </message>
    <message>
        <source>You are not signed in to AWS, so nothing was planned.</source>
        <translation>Sie sind nicht bei AWS angemeldet, daher wurde nichts geplant.</translation>
    </message>
    <message>
        <source>This project belongs to AWS account %1, but you are signed in to account %2.</source>
        <translation>Dieses Projekt gehört zum AWS-Konto %1, aber Sie sind beim Konto %2 angemeldet.</translation>
    </message>
    <message>
        <source>It could not be confirmed that you are signed in to AWS account %1: %2.</source>
        <translation>Es konnte nicht bestätigt werden, dass Sie beim AWS-Konto %1 angemeldet sind: %2.</translation>
    </message>
    <message>
        <source>The sandbox is not running.</source>
        <translation>Die Sandbox läuft nicht.</translation>
    </message>
    <message>
        <source>%1 is being upgraded. To undo that, choose the build that it has now.</source>
        <translation>%1 wird aktualisiert. Um das zurückzunehmen, wählen Sie den Build, den die Instanz jetzt hat.</translation>
    </message>
    <message>
        <source>%1 is not a deployed volume. The backups of a shared folder are in AWS Backup, and old versions of files are in their bucket.</source>
        <translation>%1 ist kein bereitgestelltes Volume. Die Sicherungen eines gemeinsamen Ordners liegen in AWS Backup, alte Dateiversionen in ihrem Bucket.</translation>
    </message>
    <message>
        <source>cannot switch on termination protection for %1: %2</source>
        <translation>der Beendigungsschutz für %1 lässt sich nicht einschalten: %2</translation>
    </message>
    <message>
        <source>cannot switch off termination protection for %1: %2. Switch it off in the EC2 console before you remove the instance.</source>
        <translation>der Beendigungsschutz für %1 lässt sich nicht ausschalten: %2. Schalten Sie ihn in der EC2-Konsole aus, bevor Sie die Instanz entfernen.</translation>
    </message>
    <message>
        <source>AWS no longer lists the instance of %1, which may have run since the snapshot. Move it again, so that no data stays behind.</source>
        <translation>AWS führt die Instanz von %1 nicht mehr auf, und sie kann seit dem Snapshot gelaufen sein. Verschieben Sie sie erneut, damit keine Daten zurückbleiben.</translation>
    </message>
    <message>
        <source>the backend has no record of the revocation yet: %1</source>
        <translation>im Backend ist der Entzug noch nicht vermerkt: %1</translation>
    </message>
    <message>
        <source>the revocation is not recorded: %1</source>
        <translation>der Entzug ist nicht vermerkt: %1</translation>
    </message>
    <message>
        <source>These images must be baked first: %1.</source>
        <translation>Diese Images müssen zuerst gebaut werden: %1.</translation>
    </message>
    <message>
        <source>%1 was launched with other `userdata` than %2 has now. Review again, and replace it instead.</source>
        <translation>%1 wurde mit anderen `userdata` gestartet, als %2 jetzt hat. Prüfen Sie erneut, und ersetzen Sie die Instanz stattdessen.</translation>
    </message>
    <message>
        <source>these are not left over from a killed apply, so they stay as they are: %1</source>
        <translation>diese stammen nicht von einem abgebrochenen Anwenden und bleiben daher unverändert: %1</translation>
    </message>
    <message>
        <source>The final snapshot of %1 could not be looked up: %2</source>
        <translation>Der letzte Snapshot von %1 ließ sich nicht abfragen: %2</translation>
    </message>
    <message>
        <source>Create it without the data</source>
        <translation>Ohne die Daten anlegen</translation>
    </message>
    <message>
        <source>You were signed in to another AWS account when the plan was made.</source>
        <translation>Beim Planen waren Sie bei einem anderen AWS-Konto angemeldet.</translation>
    </message>
    <message>
        <source>The state bucket %1 is kept, because this project did not create it.</source>
        <translation>Der State-Bucket %1 bleibt erhalten, weil dieses Projekt ihn nicht angelegt hat.</translation>
    </message>
    <message>
        <source>The state bucket %1 is kept, because it also holds %2.</source>
        <translation>Der State-Bucket %1 bleibt erhalten, weil er auch %2 enthält.</translation>
    </message>
    <message>
        <source>Every user of the instances would get %1. Check that this does not let them read the state.</source>
        <translation>Alle Benutzer der Instanzen bekämen %1. Prüfen Sie, dass sie damit nicht den State lesen können.</translation>
    </message>
    <message>
        <source>%1 is neither declared nor deployed.</source>
        <translation>%1 ist weder deklariert noch bereitgestellt.</translation>
    </message>
    <message>
        <source>The meta-state has no resource to keep for %1. If a colleague applied it, update the meta-state first.</source>
        <translation>Der Meta-State hat für %1 keine Ressource, die bleiben könnte. Hat jemand anderes sie angewendet, aktualisieren Sie zuerst den Meta-State.</translation>
    </message>
</context>
<context>
    <name>csis::runs::MetaStateUpdate</name>
    <message>
        <source>Cannot compare meta-state with the backend of &apos;%1&apos;: %2</source>
        <translation>Der Meta-Zustand kann nicht mit dem Backend von &apos;%1&apos; verglichen werden: %2</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>The backend of &apos;%1&apos; has an older copy of meta-state than this checkout: it was restored from a backup or edited. If that was a mistake, restore the newer one.</source>
        <translation>Das Backend von &apos;%1&apos; hat eine ältere Kopie des Meta-Zustands als dieser Checkout: Es wurde aus einer Sicherung wiederhergestellt oder bearbeitet. Falls das ein Versehen war, stellen Sie den neueren Stand wieder her.</translation>
    </message>
    <message>
        <source>meta-state is behind the backend of &apos;%1&apos;:</source>
        <translation>Der Meta-Zustand ist älter als das Backend von &apos;%1&apos;:</translation>
    </message>
    <message>
        <source>meta-state was behind the backend of &apos;%1&apos;.</source>
        <translation>Der Meta-Zustand war älter als das Backend von &apos;%1&apos;.</translation>
    </message>
    <message>
        <source>The backend of &apos;%1&apos; has an older copy of meta-state than this checkout.</source>
        <translation>Das Backend von &apos;%1&apos; hat eine ältere Kopie des Meta-Zustands als dieser Checkout.</translation>
    </message>
    <message>
        <source>meta-state is behind the backend of &apos;%1&apos;.</source>
        <translation>Der Meta-Zustand ist älter als das Backend von &apos;%1&apos;.</translation>
    </message>
    <message>
        <source>its state is missing, older than the last apply, or of another lineage. Check the backend settings, and run `%1` for details.</source>
        <translation>sein Zustand fehlt, ist älter als der letzte Apply oder hat eine andere Lineage. Prüfen Sie die Backend-Einstellungen; `%1` nennt Einzelheiten.</translation>
    </message>
</context>
<context>
    <name>csis::runs::RunningStep</name>
    <message>
        <source>Stopping %1: %2</source>
        <translation>%1 wird gestoppt: %2</translation>
    </message>
    <message>
        <source>Waiting for the apply to save its state. Stopping again forces it to exit, which can leave resources untracked.</source>
        <translation>Warte auf das Speichern des Zustands. Erneutes Stoppen erzwingt das Ende; dabei können nicht erfasste Ressourcen zurückbleiben.</translation>
    </message>
    <message>
        <source>%1: no output for %2 s</source>
        <translation>%1: seit %2 s keine Ausgabe</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>ended by signal %1</source>
        <translation>durch Signal %1 beendet</translation>
    </message>
    <message>
        <source>Provider reuse failed: %1. Trying again without it.</source>
        <translation>Die Wiederverwendung des Providers ist fehlgeschlagen: %1. Neuer Versuch ohne sie.</translation>
    </message>
</context>
<context>
    <name>csis::sandbox</name>
    <message>
        <source>the sandbox at %1 did not respond: %2</source>
        <translation>die Sandbox unter %1 antwortet nicht: %2</translation>
    </message>
    <message>
        <source>Cannot remove %1: %2</source>
        <translation>%1 kann nicht entfernt werden: %2</translation>
    </message>
    <message>
        <source>Cannot find the sandbox launcher at %1. Set CSIS_SANDBOX_LAUNCHER to its path.</source>
        <translation>Das Startprogramm der Sandbox wurde unter %1 nicht gefunden. Setzen Sie CSIS_SANDBOX_LAUNCHER auf seinen Pfad.</translation>
    </message>
    <message>
        <source>The sandbox needs Python: %1. Install Python 3 or set CSIS_SANDBOX_PYTHON.</source>
        <translation>Die Sandbox braucht Python: %1. Installieren Sie Python 3 oder setzen Sie CSIS_SANDBOX_PYTHON.</translation>
    </message>
    <message>
        <source>Cannot create %1</source>
        <translation>%1 kann nicht erstellt werden</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>abgebrochen</translation>
    </message>
    <message>
        <source>Another process is starting this sandbox (%1). Try again when it has finished.</source>
        <translation>Ein anderer Prozess startet diese Sandbox (%1). Versuchen Sie es danach erneut.</translation>
    </message>
    <message>
        <source>%1 could not be started: %2</source>
        <translation>%1 konnte nicht gestartet werden: %2</translation>
    </message>
    <message>
        <source>The sandbox failed to start: %1 (log: %2)</source>
        <translation>Die Sandbox ließ sich nicht starten: %1 (Protokoll: %2)</translation>
    </message>
    <message>
        <source>the sandbox was not ready within %1 s; see %2</source>
        <translation>die Sandbox war nach %1 s nicht bereit; siehe %2</translation>
    </message>
    <message>
        <source>Cannot stop the sandbox (process %1)</source>
        <translation>Die Sandbox lässt sich nicht stoppen (Prozess %1)</translation>
    </message>
    <message>
        <source>The sandbox was stopped in the meantime.</source>
        <translation>Die Sandbox wurde inzwischen gestoppt.</translation>
    </message>
</context>
<context>
    <name>csis::schema</name>
    <message>
        <source>required</source>
        <translation>nötig</translation>
    </message>
    <message>
        <source>default</source>
        <translation>Vorgabe</translation>
    </message>
    <message>
        <source>the one marked as default</source>
        <translation>das als Vorgabe markierte</translation>
    </message>
    <message>
        <source>text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>integer</source>
        <translation>ganze Zahl</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>true oder false</translation>
    </message>
    <message>
        <source>one of %1</source>
        <translation>eines von %1</translation>
    </message>
    <message>
        <source>list of %1</source>
        <translation>Liste von %1</translation>
    </message>
    <message>
        <source>mapping</source>
        <translation>Zuordnung</translation>
    </message>
    <message>
        <source>list of mappings</source>
        <translation>Liste von Zuordnungen</translation>
    </message>
    <message>
        <source>any value</source>
        <translation>beliebiger Wert</translation>
    </message>
    <message>
        <source>Nothing reads it</source>
        <translation>Nichts liest es</translation>
    </message>
    <message>
        <source>Changes generated files</source>
        <translation>Ändert erzeugte Dateien</translation>
    </message>
    <message>
        <source>Changes groups, users and accounts</source>
        <translation>Ändert Gruppen, Benutzer und Konten</translation>
    </message>
    <message>
        <source>Required</source>
        <translation>Erforderlich</translation>
    </message>
    <message>
        <source>Default: %1</source>
        <translation>Vorgabe: %1</translation>
    </message>
    <message>
        <source>Usual values: %1</source>
        <translation>Übliche Werte: %1</translation>
    </message>
    <message>
        <source>Must not be encrypted</source>
        <translation>Darf nicht verschlüsselt sein</translation>
    </message>
    <message>
        <source>a mapping</source>
        <translation>eine Zuordnung</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>eine Liste</translation>
    </message>
    <message>
        <source>%1: `%2` is accepted, but nothing reads it</source>
        <translation>%1: `%2` wird angenommen, aber nichts liest es</translation>
    </message>
    <message>
        <source>%1: unknown key &apos;%2&apos;</source>
        <translation>%1: unbekannter Schlüssel „%2“</translation>
    </message>
    <message>
        <source>Rename to &apos;%1&apos;</source>
        <translation>In „%1“ umbenennen</translation>
    </message>
    <message>
        <source> (known here: %1)</source>
        <translation> (hier bekannt: %1)</translation>
    </message>
    <message>
        <source>%1: `%2` is missing</source>
        <translation>%1: `%2` fehlt</translation>
    </message>
    <message>
        <source> (every %1 needs it)</source>
        <translation> (jedes %1 braucht es)</translation>
    </message>
    <message>
        <source>Add `%1`</source>
        <translation>`%1` hinzufügen</translation>
    </message>
    <message>
        <source>%1: `%2` must be %3, not %4</source>
        <translation>%1: `%2` muss %3 sein, nicht %4</translation>
    </message>
    <message>
        <source>a text</source>
        <translation>ein Text</translation>
    </message>
    <message>
        <source>Quote it</source>
        <translation>In Anführungszeichen setzen</translation>
    </message>
    <message>
        <source>Write %1</source>
        <translation>%1 schreiben</translation>
    </message>
    <message>
        <source>a whole number</source>
        <translation>eine ganze Zahl</translation>
    </message>
    <message>
        <source>%1: `%2` is %3, a form of number that readers of YAML understand differently; write it in decimal</source>
        <translation>%1: `%2` ist %3, eine Form von Zahl, die YAML-Leser verschieden verstehen; schreiben Sie sie dezimal</translation>
    </message>
    <message>
        <source>Write &apos;%1&apos;</source>
        <translation>„%1“ schreiben</translation>
    </message>
    <message>
        <source>Make it an empty text</source>
        <translation>Einen leeren Text daraus machen</translation>
    </message>
    <message>
        <source>Other keys are kept as written.</source>
        <translation>Andere Schlüssel bleiben, wie sie geschrieben sind.</translation>
    </message>
    <message>
        <source>key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>what it is</source>
        <translation>was es ist</translation>
    </message>
    <message>
        <source>%1: `%2` must be a string, but %3 without quotes is a boolean; quote it</source>
        <translation>%1: `%2` muss eine Zeichenkette sein, %3 ist aber ein Wahrheitswert; setzen Sie Anführungszeichen</translation>
    </message>
    <message>
        <source>%1: `%2` is read as the string &apos;%3&apos;; other YAML parsers read it as a boolean, so quote it</source>
        <translation>%1: `%2` wird als Zeichenkette „%3“ gelesen, von anderen YAML-Parsern aber als Wahrheitswert; setzen Sie Anführungszeichen</translation>
    </message>
    <message>
        <source>%1: `%2` is read as the string &apos;%3&apos;; other YAML parsers read it as a number, so quote it</source>
        <translation>%1: `%2` wird als Zeichenkette „%3“ gelesen, von anderen YAML-Parsern aber als Zahl; setzen Sie Anführungszeichen</translation>
    </message>
    <message>
        <source>%1: `%2` is a boolean; write %3 instead of %4</source>
        <translation>%1: `%2` ist ein Wahrheitswert; schreiben Sie %3 statt %4</translation>
    </message>
    <message>
        <source>%1: `%2` is %3, which not every YAML parser reads as %4; write it in decimal</source>
        <translation>%1: `%2` ist %3, was nicht jeder YAML-Parser als %4 liest; schreiben Sie die Zahl dezimal</translation>
    </message>
    <message>
        <source>%1: `%2` has no value; write a string, or &apos;&apos; for an empty one</source>
        <translation>%1: `%2` hat keinen Wert; schreiben Sie eine Zeichenkette oder &apos;&apos; für eine leere</translation>
    </message>
    <message>
        <source>list of strings</source>
        <translation>Liste von Zeichenketten</translation>
    </message>
    <message>
        <source>map of strings</source>
        <translation>Zuordnung von Zeichenketten</translation>
    </message>
    <message>
        <source>Changes what is checked, allowed or applied</source>
        <translation>Ändert, was geprüft, erlaubt oder angewendet wird</translation>
    </message>
    <message>
        <source>Informational</source>
        <translation>Zur Information</translation>
    </message>
    <message>
        <source>Changes how the configuration is read</source>
        <translation>Ändert, wie die Konfiguration gelesen wird</translation>
    </message>
    <message>
        <source>Retired; no longer accepted.</source>
        <translation>Entfallen; wird nicht mehr akzeptiert.</translation>
    </message>
    <message>
        <source>A template or an encrypted value, evaluated when the project is loaded.</source>
        <translation>Eine Vorlage oder ein verschlüsselter Wert; wird beim Laden des Projekts ausgewertet.</translation>
    </message>
    <message>
        <source>Other keys are rejected.</source>
        <translation>Andere Schlüssel werden abgelehnt.</translation>
    </message>
    <message>
        <source>Used for baking, with bake_images: true</source>
        <translation>Wird mit bake_images: true zum Backen verwendet</translation>
    </message>
    <message>
        <source>top level</source>
        <translation>oberste Ebene</translation>
    </message>
    <message>
        <source>Compatibility keys</source>
        <translation>Kompatibilitätsschlüssel</translation>
    </message>
    <message>
        <source>These keys of the Python program are accepted with a warning, and have no effect.</source>
        <translation>Diese Schlüssel des Python-Programms werden mit einer Warnung akzeptiert und haben keine Wirkung.</translation>
    </message>
    <message>
        <source>where</source>
        <translation>wo</translation>
    </message>
    <message>
        <source>%1: `%2` cannot be &apos;%3&apos;. Use one of %4.</source>
        <translation>%1: `%2` darf nicht &apos;%3&apos; sein. Verwenden Sie einen dieser Werte: %4.</translation>
    </message>
    <message>
        <source>%1: `%2` is no longer supported: %3.</source>
        <translation>%1: `%2` wird nicht mehr unterstützt: %3.</translation>
    </message>
    <message>
        <source>Changes how runs are carried out</source>
        <translation>Ändert, wie Läufe ausgeführt werden</translation>
    </message>
    <message>
        <source>This page is generated from the schema. Keys marked * are required, and keys marked † cannot be encrypted. A list of one word needs no brackets.</source>
        <translation>Diese Seite wird aus dem Schema erzeugt. Schlüssel mit * sind erforderlich, und Schlüssel mit † lassen sich nicht verschlüsseln. Eine Liste aus einem Wort braucht keine Klammern.</translation>
    </message>
    <message>
        <source>%1: `%2` needs a value</source>
        <translation>%1: `%2` braucht einen Wert</translation>
    </message>
    <message>
        <source>new %1</source>
        <translation>neu: %1</translation>
    </message>
    <message>
        <source>Adds an entry with these keys. Enter or Tab moves to the next value.</source>
        <translation>Fügt einen Eintrag mit diesen Schlüsseln hinzu. Die Eingabetaste oder Tab springt zum nächsten Wert.</translation>
    </message>
    <message>
        <source>A space is missing after the colon.</source>
        <translation>Nach dem Doppelpunkt fehlt ein Leerzeichen.</translation>
    </message>
    <message>
        <source>Add the space</source>
        <translation>Leerzeichen einfügen</translation>
    </message>
    <message>
        <source>A colon is missing after &apos;%1&apos;.</source>
        <translation>Nach „%1“ fehlt ein Doppelpunkt.</translation>
    </message>
    <message>
        <source>Add the colon</source>
        <translation>Doppelpunkt einfügen</translation>
    </message>
    <message>
        <source>The closing %1 is missing.</source>
        <translation>Am Ende fehlt %1.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 hinzufügen</translation>
    </message>
    <message>
        <source>A space is missing after the dash.</source>
        <translation>Nach dem Strich fehlt ein Leerzeichen.</translation>
    </message>
    <message>
        <source>A new entry must begin with a dash.</source>
        <translation>Ein neuer Eintrag muss mit einem Strich beginnen.</translation>
    </message>
    <message>
        <source>Add the dash</source>
        <translation>Strich einfügen</translation>
    </message>
    <message>
        <source>This line is indented too far.</source>
        <translation>Diese Zeile ist zu weit eingerückt.</translation>
    </message>
    <message>
        <source>This line is not indented enough.</source>
        <translation>Diese Zeile ist nicht weit genug eingerückt.</translation>
    </message>
    <message>
        <source>Fix the indentation</source>
        <translation>Einrückung korrigieren</translation>
    </message>
</context>
<context>
    <name>csis::secrets</name>
    <message>
        <source>the payload of the age file is damaged: %1</source>
        <translation>der Inhalt der age-Datei ist beschädigt: %1</translation>
    </message>
    <message>
        <source>its end is missing</source>
        <translation>ihr Ende fehlt</translation>
    </message>
    <message>
        <source>the armor is damaged: %1</source>
        <translation>die Textform ist beschädigt: %1</translation>
    </message>
    <message>
        <source>only its last line may be short</source>
        <translation>nur ihre letzte Zeile darf kurz sein</translation>
    </message>
    <message>
        <source>the header of the age file is damaged</source>
        <translation>der Kopf der age-Datei ist beschädigt</translation>
    </message>
    <message>
        <source>invalid Bech32 %1</source>
        <translation>ungültiges Bech32 %1</translation>
    </message>
    <message>
        <source>recipient &apos;%1&apos;: %2</source>
        <translation>Empfänger „%1“: %2</translation>
    </message>
    <message>
        <source>this encrypted value is damaged: %1</source>
        <translation>dieser verschlüsselte Wert ist beschädigt: %1</translation>
    </message>
    <message>
        <source>the cryptographic library failed; check that X25519 and ChaCha20-Poly1305 are enabled</source>
        <translation>Fehler in der Kryptobibliothek; prüfen Sie, ob X25519 und ChaCha20-Poly1305 aktiviert sind</translation>
    </message>
    <message>
        <source>no identity can decrypt this file</source>
        <translation>keine Identität kann diese Datei entschlüsseln</translation>
    </message>
    <message>
        <source>a chunk was modified or truncated</source>
        <translation>ein Block wurde verändert oder abgeschnitten</translation>
    </message>
    <message>
        <source>its last chunk is empty</source>
        <translation>der letzte Block ist leer</translation>
    </message>
    <message>
        <source>it has trailing data</source>
        <translation>nach dem Ende folgen weitere Daten</translation>
    </message>
    <message>
        <source>the header of the age file failed authentication</source>
        <translation>der Header der age-Datei ließ sich nicht authentifizieren</translation>
    </message>
    <message>
        <source>the age file ends after its header</source>
        <translation>die age-Datei endet nach ihrem Header</translation>
    </message>
    <message>
        <source>no recipients were given</source>
        <translation>es wurden keine Empfänger angegeben</translation>
    </message>
    <message>
        <source>the BEGIN line is missing</source>
        <translation>die BEGIN-Zeile fehlt</translation>
    </message>
    <message>
        <source>a line is not 64 characters of base64</source>
        <translation>eine Zeile besteht nicht aus 64 Base64-Zeichen</translation>
    </message>
    <message>
        <source>it is not an age v1 file</source>
        <translation>es ist keine age-v1-Datei</translation>
    </message>
    <message>
        <source>this is not an age recipient (age1…)</source>
        <translation>dies ist kein age-Empfänger (age1…)</translation>
    </message>
    <message>
        <source>this is not an age identity (AGE-SECRET-KEY-1…)</source>
        <translation>dies ist keine age-Identität (AGE-SECRET-KEY-1…)</translation>
    </message>
    <message>
        <source>not an ENC[age:...] marker: its content is not base64</source>
        <translation>kein Wert der Form ENC[age:...]: der Inhalt ist kein Base64</translation>
    </message>
</context>
<context>
    <name>csis::settings::KeyboardPage</name>
    <message>
        <source>&amp;Set</source>
        <translation>&amp;Setzen</translation>
    </message>
    <message>
        <source>&amp;No key</source>
        <translation>&amp;Keine Taste</translation>
    </message>
    <message>
        <source>Stan&amp;dard</source>
        <translation>Stan&amp;dard</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Tasten</translation>
    </message>
    <message>
        <source>Actions and their keys</source>
        <translation>Aktionen und ihre Tasten</translation>
    </message>
    <message>
        <source>New key</source>
        <translation>Neue Taste</translation>
    </message>
    <message>
        <source>New &amp;key</source>
        <translation>Neue &amp;Taste</translation>
    </message>
    <message>
        <source>Conflicts with</source>
        <translation>Konflikt mit</translation>
    </message>
    <message>
        <source>Restore the default shortcut</source>
        <translation>Standardkürzel wiederherstellen</translation>
    </message>
    <message>
        <source>Changed; default: %1</source>
        <translation>Geändert; Standard: %1</translation>
    </message>
    <message numerus="yes">
        <source>Actions with conflicting shortcuts: %n. These shortcuts do nothing.</source>
        <translation>
            <numerusform>Aktionen mit mehrfach belegten Kürzeln: %n. Diese Kürzel sind wirkungslos.</numerusform>
            <numerusform>Aktionen mit mehrfach belegten Kürzeln: %n. Diese Kürzel sind wirkungslos.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::settings::SettingsWindow</name>
    <message>
        <source>Tools</source>
        <translation>Werkzeuge</translation>
    </message>
    <message>
        <source>T&amp;est</source>
        <translation>&amp;Prüfen</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>Gefunden</translation>
    </message>
    <message>
        <source>Asking…</source>
        <translation>Wird gefragt …</translation>
    </message>
    <message>
        <source>&amp;Provider mirror</source>
        <translation>&amp;Provider-Spiegel</translation>
    </message>
    <message>
        <source>Appearance</source>
        <translation>Aussehen</translation>
    </message>
    <message>
        <source>Takes effect at once, in every window.</source>
        <translation>Wirkt sofort, in jedem Fenster.</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>&amp;Colours</source>
        <translation>&amp;Farben</translation>
    </message>
    <message>
        <source>Editor</source>
        <translation>Editor</translation>
    </message>
    <message>
        <source>How text, generated files and logs are shown.</source>
        <translation>Wie Text, erzeugte Dateien und Protokolle gezeigt werden.</translation>
    </message>
    <message>
        <source>&amp;Font</source>
        <translation>&amp;Schrift</translation>
    </message>
    <message>
        <source> pt</source>
        <translation> pt</translation>
    </message>
    <message>
        <source>&amp;Size</source>
        <translation>&amp;Größe</translation>
    </message>
    <message>
        <source>&amp;Wrap long lines</source>
        <translation>Lange Zeilen &amp;umbrechen</translation>
    </message>
    <message>
        <source>S&amp;how spaces and tabs</source>
        <translation>&amp;Leerzeichen und Tabulatoren zeigen</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>Runs to &amp;keep</source>
        <translation>Läufe &amp;behalten</translation>
    </message>
    <message>
        <source>&amp;Notify me</source>
        <translation>&amp;Benachrichtigen</translation>
    </message>
    <message>
        <source>Sandbox</source>
        <translation>Sandbox</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>&amp;Starten</translation>
    </message>
    <message>
        <source>St&amp;op</source>
        <translation>&amp;Anhalten</translation>
    </message>
    <message>
        <source>Working…</source>
        <translation>In Arbeit …</translation>
    </message>
    <message>
        <source>Privacy</source>
        <translation>Privates</translation>
    </message>
    <message numerus="yes">
        <source>%n provider(s) in %1</source>
        <translation>
            <numerusform>%n Provider in %1</numerusform>
            <numerusform>%n Provider in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Ready; the next run starts it</source>
        <translation>Bereit; der nächste Lauf startet sie</translation>
    </message>
    <message>
        <source>%1 was not found</source>
        <translation>%1 wurde nicht gefunden</translation>
    </message>
    <message>
        <source>chosen here</source>
        <translation>hier gewählt</translation>
    </message>
    <message>
        <source>found on PATH</source>
        <translation>auf PATH gefunden</translation>
    </message>
    <message>
        <source>%1, %2, %3</source>
        <translation>%1, %2, %3</translation>
    </message>
    <message>
        <source>&amp;Reset this page</source>
        <translation>Diese Seite &amp;zurücksetzen</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Search settings</source>
        <translation>Einstellungen suchen</translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>Seiten</translation>
    </message>
    <message>
        <source>Keyboard</source>
        <translation>Tastatur</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Wählen …</translation>
    </message>
    <message>
        <source>Choose: %1</source>
        <translation>Wählen: %1</translation>
    </message>
    <message>
        <source>The programs that runs use. Leave a field empty to detect it automatically.</source>
        <translation>Die Programme, die Läufe verwenden. Leere Felder werden automatisch ermittelt.</translation>
    </message>
    <message>
        <source>Open&amp;Tofu or Terraform</source>
        <translation>Open&amp;Tofu oder Terraform</translation>
    </message>
    <message>
        <source>If empty, the program that the project declares is looked up on PATH, never in the project directory.</source>
        <translation>Ohne Angabe wird das im Projekt deklarierte Programm im PATH gesucht, nie im Projektverzeichnis.</translation>
    </message>
    <message>
        <source>as declared by the project</source>
        <translation>wie im Projekt deklariert</translation>
    </message>
    <message>
        <source>Detected program</source>
        <translation>Erkanntes Programm</translation>
    </message>
    <message>
        <source>Not checked yet</source>
        <translation>Noch nicht geprüft</translation>
    </message>
    <message>
        <source>Runs the program to check its version</source>
        <translation>Startet das Programm, um seine Version zu prüfen</translation>
    </message>
    <message>
        <source>Test the program</source>
        <translation>Programm testen</translation>
    </message>
    <message>
        <source>A directory of provider packages. If empty, CSIS_PROVIDER_MIRROR is used or providers are downloaded.</source>
        <translation>Ein Verzeichnis mit Provider-Paketen. Ohne Angabe gilt CSIS_PROVIDER_MIRROR, oder die Provider werden heruntergeladen.</translation>
    </message>
    <message>
        <source>Detected provider mirror</source>
        <translation>Erkannter Provider-Spiegel</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>System follows your desktop&apos;s light or dark setting.</source>
        <translation>„System“ folgt der Hell-Dunkel-Einstellung Ihres Desktops.</translation>
    </message>
    <message>
        <source>System monospace font</source>
        <translation>Festbreitenschrift des Systems</translation>
    </message>
    <message>
        <source>System size</source>
        <translation>Systemgröße</translation>
    </message>
    <message>
        <source>Ctrl+wheel zooms a single view.</source>
        <translation>Strg+Mausrad zoomt eine einzelne Ansicht.</translation>
    </message>
    <message>
        <source>Run history in .csis/runs, and notifications.</source>
        <translation>Frühere Läufe in .csis/runs und Benachrichtigungen.</translation>
    </message>
    <message>
        <source>The logs, plans and gate results of older runs are deleted. Meta-state is kept.</source>
        <translation>Protokolle, Pläne und Gate-Ergebnisse älterer Läufe werden gelöscht. Der Meta-Zustand bleibt erhalten.</translation>
    </message>
    <message>
        <source>Alerts you when a run finishes or needs approval while Studio is in the background.</source>
        <translation>Benachrichtigt Sie, wenn ein Lauf endet oder eine Genehmigung braucht, während Studio im Hintergrund ist.</translation>
    </message>
    <message>
        <source>An AWS emulator on your computer. It never contacts a real account.</source>
        <translation>Ein AWS-Emulator auf Ihrem Computer. Er greift nie auf ein echtes Konto zu.</translation>
    </message>
    <message>
        <source>Sandbox status</source>
        <translation>Status der Sandbox</translation>
    </message>
    <message>
        <source>No project is open</source>
        <translation>Kein Projekt geöffnet</translation>
    </message>
    <message>
        <source>Runs start the sandbox automatically</source>
        <translation>Läufe starten die Sandbox automatisch</translation>
    </message>
    <message>
        <source>Emulated resources are kept</source>
        <translation>Emulierte Ressourcen bleiben erhalten</translation>
    </message>
    <message>
        <source>R&amp;eset sandbox</source>
        <translation>Sandbox &amp;zurücksetzen</translation>
    </message>
    <message>
        <source>Deletes all emulated resources</source>
        <translation>Löscht alle emulierten Ressourcen</translation>
    </message>
    <message>
        <source>Start, stop, reset</source>
        <translation>Starten, stoppen, zurücksetzen</translation>
    </message>
    <message>
        <source>&amp;Python for the emulator</source>
        <translation>&amp;Python für den Emulator</translation>
    </message>
    <message>
        <source>If empty, CSIS_SANDBOX_PYTHON or the Python installed with Studio is used.</source>
        <translation>Ohne Angabe gilt CSIS_SANDBOX_PYTHON oder das mit Studio installierte Python.</translation>
    </message>
    <message>
        <source>Stop it when the project is &amp;closed</source>
        <translation>&amp;Beim Schließen des Projekts stoppen</translation>
    </message>
    <message>
        <source>Otherwise it keeps running for scripts and later use.</source>
        <translation>Andernfalls läuft sie für Skripte und spätere Nutzung weiter.</translation>
    </message>
    <message>
        <source>Studio sends no usage data or crash reports and does not check for updates. Its history stays on your computer.</source>
        <translation>Studio sendet weder Nutzungsdaten noch Absturzberichte und sucht nicht nach Updates. Der Verlauf bleibt auf Ihrem Computer.</translation>
    </message>
    <message>
        <source>Remember recen&amp;t projects</source>
        <translation>&amp;Zuletzt geöffnete Projekte merken</translation>
    </message>
    <message>
        <source>Remember each project&apos;s &amp;layout, open files and target</source>
        <translation>&amp;Layout, offene Dateien und Ziel je Projekt merken</translation>
    </message>
    <message>
        <source>&amp;Clear history</source>
        <translation>&amp;Verlauf löschen</translation>
    </message>
    <message>
        <source>Clears recent projects, layouts and palette history. Your projects are not changed.</source>
        <translation>Löscht die Liste der letzten Projekte, Layouts und den Palettenverlauf. Ihre Projekte bleiben unverändert.</translation>
    </message>
    <message>
        <source>None: providers are downloaded</source>
        <translation>Keiner: Provider werden heruntergeladen</translation>
    </message>
    <message>
        <source>Configured in %1</source>
        <translation>Konfiguriert in %1</translation>
    </message>
    <message>
        <source>%1 contains no providers</source>
        <translation>%1 enthält keine Provider</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 gibt es nicht</translation>
    </message>
    <message>
        <source>Running at %1</source>
        <translation>Läuft unter %1</translation>
    </message>
    <message>
        <source>found on PATH, used instead of tofu in the sandbox</source>
        <translation>im PATH gefunden, ersetzt tofu in der Sandbox</translation>
    </message>
    <message>
        <source>Select an action, then press its new shortcut.</source>
        <translation>Wählen Sie eine Aktion und drücken Sie ihr neues Kürzel.</translation>
    </message>
    <message>
        <source>No matching settings.</source>
        <translation>Keine passenden Einstellungen.</translation>
    </message>
    <message>
        <source>Show h&amp;ints at the ends of lines</source>
        <translation>H&amp;inweise am Zeilenende anzeigen</translation>
    </message>
    <message>
        <source>Prices, schedules and the consequences of changes. Problems are always shown.</source>
        <translation>Preise, Zeitpläne und die Folgen von Änderungen. Probleme werden immer angezeigt.</translation>
    </message>
</context>
<context>
    <name>csis::shell::AccountGuide</name>
    <message>
        <source>Account and region…</source>
        <translation>Konto und Region …</translation>
    </message>
    <message>
        <source>This project names no AWS account, so a run uses your default credentials.</source>
        <translation>Dieses Projekt nennt kein AWS-Konto. Ein Lauf verwendet daher Ihre Standard-Zugangsdaten.</translation>
    </message>
    <message>
        <source>Use account %1</source>
        <translation>Konto %1 verwenden</translation>
    </message>
    <message>
        <source>This edits csis.yaml and selects the Cloud target. Nothing is created until you apply.</source>
        <translation>Das ändert csis.yaml und wählt das Ziel Cloud. Erst das Anwenden erstellt etwas.</translation>
    </message>
    <message>
        <source>set the account</source>
        <translation>Konto festlegen</translation>
    </message>
    <message>
        <source>Use this account</source>
        <translation>Dieses Konto verwenden</translation>
    </message>
    <message>
        <source>Prepare the account once. Then review and apply the project.</source>
        <translation>Bereiten Sie das Konto einmal vor. Prüfen Sie dann das Projekt und wenden Sie es an.</translation>
    </message>
</context>
<context>
    <name>csis::shell::Actions</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
</context>
<context>
    <name>csis::shell::AddForm</name>
    <message>
        <source>There is no %1 named %2</source>
        <translation>%1 namens %2 existiert nicht</translation>
    </message>
    <message>
        <source>The user gets an account on the instances of this group.</source>
        <translation>Der Benutzer erhält ein Konto auf den Instanzen dieser Gruppe.</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>None, and so no account</source>
        <translation>Keine, also kein Konto</translation>
    </message>
    <message>
        <source>Lists the user as an administrator of the group.</source>
        <translation>Trägt den Benutzer als Administrator der Gruppe ein.</translation>
    </message>
    <message>
        <source>Disk, for one instance (EBS)</source>
        <translation>Festplatte, für eine Instanz (EBS)</translation>
    </message>
    <message>
        <source>Shared folder, for several instances (EFS)</source>
        <translation>Gemeinsamer Ordner, für mehrere Instanzen (EFS)</translation>
    </message>
    <message>
        <source>Bucket (S3)</source>
        <translation>Bucket (S3)</translation>
    </message>
    <message>
        <source>These instances mount it under /mnt.</source>
        <translation>Diese Instanzen binden ihn unter /mnt ein.</translation>
    </message>
    <message>
        <source>Mount on</source>
        <translation>Einbinden auf</translation>
    </message>
    <message>
        <source>everyone</source>
        <translation>alle</translation>
    </message>
    <message>
        <source>Without an SSH key, this user cannot log in. You can add one later.</source>
        <translation>Ohne SSH-Schlüssel ist keine Anmeldung möglich. Sie können ihn später hinzufügen.</translation>
    </message>
    <message>
        <source>In this project, every user has sudo.</source>
        <translation>In diesem Projekt haben alle Benutzer sudo.</translation>
    </message>
    <message>
        <source>A disk fits one instance. For several, use a shared folder.</source>
        <translation>Eine Festplatte passt zu einer Instanz. Verwenden Sie für mehrere einen gemeinsamen Ordner.</translation>
    </message>
    <message>
        <source>%1 is already on %2. For several instances, use a shared folder.</source>
        <translation>%1 ist schon an %2 angehängt. Verwenden Sie für mehrere Instanzen einen gemeinsamen Ordner.</translation>
    </message>
</context>
<context>
    <name>csis::shell::BilledView</name>
    <message>
        <source>Snapshot of %1</source>
        <translation>Snapshot von %1</translation>
    </message>
    <message>
        <source>AMI %1</source>
        <translation>AMI %1</translation>
    </message>
    <message>
        <source>VPC endpoint %1</source>
        <translation>VPC-Endpunkt %1</translation>
    </message>
    <message>
        <source>Bucket</source>
        <translation>Bucket</translation>
    </message>
    <message>
        <source>%1, which this project does not manage</source>
        <translation>%1, von diesem Projekt nicht verwaltet</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Wiederherstellen …</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Löschen …</translation>
    </message>
    <message>
        <source>A snapshot counts with the size of its volume. AWS bills only the blocks in use.</source>
        <translation>Ein Snapshot zählt mit der Größe seines Volumes. AWS berechnet nur die belegten Blöcke.</translation>
    </message>
    <message>
        <source>What else is billed</source>
        <translation>Was außerdem berechnet wird</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Ressource</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Erstellt</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>Kosten</translation>
    </message>
    <message>
        <source>Also billed: up to %1</source>
        <translation>Außerdem berechnet: bis zu %1</translation>
    </message>
    <message>
        <source>Snapshot of the root volume of %1</source>
        <translation>Snapshot des Root-Volumes von %1</translation>
    </message>
    <message numerus="yes">
        <source>… and %n more</source>
        <translation>
            <numerusform>… und %n weiterer</numerusform>
            <numerusform>… und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message numerus="yes">
        <source>Delete %n snapshot(s)</source>
        <translation>
            <numerusform>%n Snapshot löschen</numerusform>
            <numerusform>%n Snapshots löschen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %n AMI(s)</source>
        <translation>
            <numerusform>%n AMI löschen</numerusform>
            <numerusform>%n AMIs löschen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::ChangeMarks</name>
    <message>
        <source>Revert to the applied value</source>
        <translation>Zum angewendeten Wert zurückkehren</translation>
    </message>
    <message>
        <source>Revert</source>
        <translation>Zurücknehmen</translation>
    </message>
    <message>
        <source>%1 (not applied yet)</source>
        <translation>%1 (noch nicht angewendet)</translation>
    </message>
    <message>
        <source>revert %1</source>
        <translation>%1 zurücknehmen</translation>
    </message>
    <message>
        <source>Nothing was edited: the file has changed or is read-only.</source>
        <translation>Nichts wurde bearbeitet: Die Datei wurde geändert oder ist schreibgeschützt.</translation>
    </message>
</context>
<context>
    <name>csis::shell::CommandCatalog</name>
    <message>
        <source>Convert to separate files</source>
        <translation>In einzelne Dateien umwandeln</translation>
    </message>
    <message>
        <source>Replaces csis.yaml with files that declare every implied value, so that you can add groups, images and regions. Nothing changes in AWS. Studio cannot convert it back.</source>
        <translation>Ersetzt csis.yaml durch Dateien, die jeden impliziten Wert deklarieren, damit Sie Gruppen, Images und Regionen hinzufügen können. In AWS ändert sich nichts. Studio kann das nicht zurückverwandeln.</translation>
    </message>
    <message>
        <source>Convert</source>
        <translation>Umwandeln</translation>
    </message>
    <message>
        <source>Upgrade the implied values</source>
        <translation>Implizite Werte aktualisieren</translation>
    </message>
    <message>
        <source>Moves csis.yaml to the newest implied values, which add shared folders, buckets and more images. The next apply replaces nothing.</source>
        <translation>Stellt csis.yaml auf die neuesten impliziten Werte um, die gemeinsame Ordner, Buckets und weitere Images bieten. Das nächste Anwenden ersetzt nichts.</translation>
    </message>
    <message>
        <source>Upgrade</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Upgrade the OpenTofu modules</source>
        <translation>OpenTofu-Module aktualisieren</translation>
    </message>
    <message>
        <source>Compares the project&apos;s copy of the modules with this version&apos;s. Updating it keeps a backup.</source>
        <translation>Vergleicht die Module des Projekts mit denen dieser Version. Beim Aktualisieren bleibt eine Sicherung.</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>Update the files, instead of only showing the differences</source>
        <translation>Die Dateien aktualisieren, statt nur die Unterschiede zu zeigen</translation>
    </message>
    <message>
        <source>Rename the project</source>
        <translation>Projekt umbenennen</translation>
    </message>
    <message>
        <source>Changes the project&apos;s ID and keeps its resources. The next apply updates their tags.</source>
        <translation>Ändert die ID des Projekts und behält seine Ressourcen. Das nächste Anwenden aktualisiert deren Tags.</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>New ID</source>
        <translation>Neue ID</translation>
    </message>
    <message>
        <source>Make this copy a new project</source>
        <translation>Aus dieser Kopie ein neues Projekt machen</translation>
    </message>
    <message>
        <source>Gives a copied directory its own ID and states. It starts without resources, and the original keeps its own.</source>
        <translation>Gibt einem kopierten Verzeichnis eine eigene ID und eigene Zustände. Es beginnt ohne Ressourcen; das Original behält seine.</translation>
    </message>
    <message>
        <source>Make it a new project</source>
        <translation>Zum neuen Projekt machen</translation>
    </message>
    <message>
        <source>Show what is deleted</source>
        <translation>Zeigen, was gelöscht wird</translation>
    </message>
    <message>
        <source>Keep the roles, endpoints and state bucket</source>
        <translation>Rollen, Endpunkte und Zustands-Bucket behalten</translation>
    </message>
    <message>
        <source>Also delete the state bucket</source>
        <translation>Auch den Zustands-Bucket löschen</translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>Privater Schlüssel</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>optional</translation>
    </message>
    <message>
        <source>Write to</source>
        <translation>Schreiben nach</translation>
    </message>
    <message>
        <source>Set up SSH and VS Code</source>
        <translation>SSH und VS Code einrichten</translation>
    </message>
    <message>
        <source>Writes host entries for the instances, which ssh, scp and VS Code use once your SSH configuration includes the file.</source>
        <translation>Schreibt Host-Einträge für die Instanzen. ssh, scp und VS Code verwenden sie, sobald Ihre SSH-Konfiguration die Datei einbindet.</translation>
    </message>
    <message>
        <source>Write the entries</source>
        <translation>Einträge schreiben</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>Verzeichnis</translation>
    </message>
    <message>
        <source>Show the policy</source>
        <translation>Richtlinie zeigen</translation>
    </message>
    <message>
        <source>Region</source>
        <translation>Region</translation>
    </message>
    <message>
        <source>only for a new profile with IAM Identity Center</source>
        <translation>nur für ein neues Profil mit IAM Identity Center</translation>
    </message>
    <message>
        <source>Sign in to AWS</source>
        <translation>Bei AWS anmelden</translation>
    </message>
    <message>
        <source>Opens your browser to sign in, and creates the profile if it is new. This needs the AWS CLI.</source>
        <translation>Öffnet den Browser zur Anmeldung und legt das Profil an, falls es neu ist. Dafür ist die AWS CLI nötig.</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message>
        <source>Access portal URL</source>
        <translation>URL des Zugangsportals</translation>
    </message>
    <message>
        <source>Account ID</source>
        <translation>Konto-ID</translation>
    </message>
    <message>
        <source>Permission set</source>
        <translation>Berechtigungssatz</translation>
    </message>
    <message>
        <source>Show the policy for deploying</source>
        <translation>Richtlinie zum Bereitstellen zeigen</translation>
    </message>
    <message>
        <source>The IAM permissions that someone needs to plan and apply this project.</source>
        <translation>Die IAM-Berechtigungen, die man zum Planen und Anwenden dieses Projekts braucht.</translation>
    </message>
    <message>
        <source>Include preparing the account</source>
        <translation>Einschließlich der Vorbereitung des Kontos</translation>
    </message>
    <message>
        <source>Run the self-test</source>
        <translation>Selbsttest ausführen</translation>
    </message>
    <message>
        <source>Deploys a small project, checks it and removes it again. With the Cloud target, AWS bills its resources while it runs.</source>
        <translation>Stellt ein kleines Projekt bereit, prüft es und entfernt es wieder. Mit dem Ziel Cloud berechnet AWS dessen Ressourcen, solange der Test läuft.</translation>
    </message>
    <message>
        <source>Start the test</source>
        <translation>Test starten</translation>
    </message>
    <message>
        <source>Prepare the account with options</source>
        <translation>Konto mit Optionen vorbereiten</translation>
    </message>
    <message>
        <source>Creates the roles, the state bucket and the endpoints that the account lacks. You review the plan first.</source>
        <translation>Legt die Rollen, den Zustands-Bucket und die Endpunkte an, die dem Konto fehlen. Sie prüfen vorher den Plan.</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Planen</translation>
    </message>
    <message>
        <source>Create no VPC endpoints, which are billed by the hour</source>
        <translation>Keine VPC-Endpunkte anlegen, die pro Stunde berechnet werden</translation>
    </message>
    <message>
        <source>Undo the account&apos;s preparation</source>
        <translation>Vorbereitung des Kontos zurücknehmen</translation>
    </message>
    <message>
        <source>Removes the roles and endpoints that were created for this project. You review the plan first.</source>
        <translation>Entfernt die Rollen und Endpunkte, die für dieses Projekt angelegt wurden. Sie prüfen vorher den Plan.</translation>
    </message>
    <message>
        <source>Bring back a deleted item</source>
        <translation>Gelöschten Eintrag zurückholen</translation>
    </message>
    <message>
        <source>Declares a removed instance or storage again. If a volume is already deleted, the next apply restores it from its snapshot.</source>
        <translation>Deklariert eine entfernte Instanz oder einen entfernten Speicher erneut. Ein bereits gelöschtes Volume stellt das nächste Anwenden aus seinem Snapshot wieder her.</translation>
    </message>
    <message>
        <source>Bring it back</source>
        <translation>Zurückholen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>the final one</source>
        <translation>der letzte</translation>
    </message>
    <message>
        <source>List the snapshots</source>
        <translation>Snapshots auflisten</translation>
    </message>
    <message>
        <source>Also lists those of deleted storages.</source>
        <translation>Listet auch die Snapshots gelöschter Speicher auf.</translation>
    </message>
    <message>
        <source>List</source>
        <translation>Auflisten</translation>
    </message>
    <message>
        <source>Storage or instance</source>
        <translation>Speicher oder Instanz</translation>
    </message>
    <message>
        <source>all</source>
        <translation>alle</translation>
    </message>
    <message>
        <source>Restore a snapshot as a new storage</source>
        <translation>Snapshot als neuen Speicher wiederherstellen</translation>
    </message>
    <message>
        <source>Declares a new storage, which the next apply creates from the snapshot. The original volume is not changed.</source>
        <translation>Deklariert einen neuen Speicher, den das nächste Anwenden aus dem Snapshot erstellt. Das ursprüngliche Volume wird nicht geändert.</translation>
    </message>
    <message>
        <source>Declare storage</source>
        <translation>Speicher deklarieren</translation>
    </message>
    <message>
        <source>New storage</source>
        <translation>Neuer Speicher</translation>
    </message>
    <message>
        <source>Delete snapshots</source>
        <translation>Snapshots löschen</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>It is declared again. The next apply brings it back.</source>
        <translation>Der Eintrag ist wieder deklariert. Das nächste Anwenden holt ihn zurück.</translation>
    </message>
    <message>
        <source>The next apply restores the snapshot.</source>
        <translation>Das nächste Anwenden stellt den Snapshot wieder her.</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>Image</translation>
    </message>
    <message>
        <source>the newest</source>
        <translation>der neueste</translation>
    </message>
    <message>
        <source>Release a build</source>
        <translation>Build freigeben</translation>
    </message>
    <message>
        <source>Marks a build of an image as released for use. Nothing changes in AWS.</source>
        <translation>Markiert einen Build eines Images als freigegeben. In AWS ändert sich nichts.</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>Freigeben</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>Build</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Delete image builds</source>
        <translation>Image-Builds löschen</translation>
    </message>
    <message>
        <source>Deletes AMIs and their snapshots, unless they are released or in use. This cannot be undone.</source>
        <translation>Löscht AMIs und ihre Snapshots, sofern sie weder freigegeben noch in Gebrauch sind. Das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Builds</source>
        <translation>Stände</translation>
    </message>
    <message>
        <source>AMI IDs, separated by commas</source>
        <translation>AMI-IDs, durch Kommas getrennt</translation>
    </message>
    <message>
        <source>Those beyond the retention settings</source>
        <translation>Die außerhalb der Aufbewahrungsregeln</translation>
    </message>
    <message>
        <source>Every unused build</source>
        <translation>Jeden unbenutzten Build</translation>
    </message>
    <message>
        <source>Delete them, instead of only listing them</source>
        <translation>Löschen, statt nur aufzulisten</translation>
    </message>
    <message>
        <source>Move an image to a newer parent</source>
        <translation>Image auf ein neueres Eltern-Image umstellen</translation>
    </message>
    <message>
        <source>Pins the image to another build of its parent. Its next bake starts from that.</source>
        <translation>Legt das Image auf einen anderen Build seines Eltern-Images fest. Das nächste Backen beginnt dort.</translation>
    </message>
    <message>
        <source>Pin</source>
        <translation>Festlegen</translation>
    </message>
    <message>
        <source>Register an AMI</source>
        <translation>AMI registrieren</translation>
    </message>
    <message>
        <source>Records an AMI that was baked elsewhere as a build of an image.</source>
        <translation>Trägt ein anderswo gebackenes AMI als Build eines Images ein.</translation>
    </message>
    <message>
        <source>Register</source>
        <translation>Registrieren</translation>
    </message>
    <message>
        <source>AMI ID</source>
        <translation>AMI-ID</translation>
    </message>
    <message>
        <source>Show what an AMI must contain</source>
        <translation>Zeigen, was ein AMI enthalten muss</translation>
    </message>
    <message>
        <source>The script that a bake elsewhere must run.</source>
        <translation>Das Skript, das beim Backen an anderer Stelle laufen muss.</translation>
    </message>
    <message>
        <source>Show the script</source>
        <translation>Skript zeigen</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Re-encrypt all values</source>
        <translation>Alle Werte neu verschlüsseln</translation>
    </message>
    <message>
        <source>Do this whenever the recipients change. Earlier commits stay readable for a removed recipient, so also change the secrets themselves.</source>
        <translation>Tun Sie das, wenn sich die Empfänger ändern. Frühere Commits bleiben für entfernte Empfänger lesbar; ändern Sie deshalb auch die Geheimnisse selbst.</translation>
    </message>
    <message>
        <source>Re-encrypt</source>
        <translation>Neu verschlüsseln</translation>
    </message>
    <message>
        <source>Scan for secrets</source>
        <translation>Nach Geheimnissen suchen</translation>
    </message>
    <message>
        <source>Checks that the project&apos;s files contain nothing that must not be published.</source>
        <translation>Prüft, dass die Dateien des Projekts nichts enthalten, was nicht veröffentlicht werden darf.</translation>
    </message>
    <message>
        <source>Scan</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Encrypt a key throughout a file</source>
        <translation>Schlüssel in einer ganzen Datei verschlüsseln</translation>
    </message>
    <message>
        <source>Encrypts every value of this key for the project&apos;s recipients, and saves the file.</source>
        <translation>Verschlüsselt jeden Wert dieses Schlüssels für die Empfänger des Projekts und speichert die Datei.</translation>
    </message>
    <message>
        <source>Encrypt</source>
        <translation>Verschlüsseln</translation>
    </message>
    <message>
        <source>Decrypt a key throughout a file</source>
        <translation>Schlüssel in einer ganzen Datei entschlüsseln</translation>
    </message>
    <message>
        <source>Writes every value of this key to the file in plaintext. Do not share the file afterward.</source>
        <translation>Schreibt jeden Wert dieses Schlüssels im Klartext in die Datei. Teilen Sie die Datei danach nicht.</translation>
    </message>
    <message>
        <source>Decrypt</source>
        <translation>Entschlüsseln</translation>
    </message>
    <message>
        <source>Delete everything</source>
        <translation>Alles löschen</translation>
    </message>
    <message>
        <source>Deletes all of this project&apos;s instances, storages and images, and what was created to prepare the account. You first see the list and type the project&apos;s name. Afterward, State shows what is still billed.</source>
        <translation>Löscht alle Instanzen, Speicher und Images dieses Projekts und was zur Vorbereitung des Kontos erstellt wurde. Sie sehen zuerst die Liste und geben den Projektnamen ein. Danach zeigt „Zustand“, was weiter berechnet wird.</translation>
    </message>
    <message>
        <source>Export a user&apos;s kit</source>
        <translation>Paket für einen Benutzer exportieren</translation>
    </message>
    <message>
        <source>Writes scripts and instructions with which a user starts, stops and logs in to their own instances, without Studio. It contains no credentials. They also need their AWS policy.</source>
        <translation>Schreibt Skripte und eine Anleitung, mit denen ein Benutzer seine Instanzen ohne Studio startet, stoppt und sich dort anmeldet. Das Paket enthält keine Zugangsdaten. Er braucht außerdem seine AWS-Richtlinie.</translation>
    </message>
    <message>
        <source>Show a user&apos;s AWS policy</source>
        <translation>AWS-Richtlinie eines Benutzers anzeigen</translation>
    </message>
    <message>
        <source>Attach this policy to their IAM user, role or permission set. Do not attach it to someone who also applies the project.</source>
        <translation>Hängen Sie diese Richtlinie an seinen IAM-Benutzer, seine Rolle oder seinen Berechtigungssatz an. Geben Sie sie niemandem, der das Projekt auch anwendet.</translation>
    </message>
    <message>
        <source>The snapshot of a deleted storage is the last copy of its data.</source>
        <translation>Der Snapshot eines gelöschten Speichers ist die letzte Kopie seiner Daten.</translation>
    </message>
</context>
<context>
    <name>csis::shell::CommandDialog</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Command output</source>
        <translation>Befehlsausgabe</translation>
    </message>
    <message>
        <source>The command is running</source>
        <translation>Der Befehl läuft</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stoppen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Stopped.</source>
        <translation>Gestoppt.</translation>
    </message>
    <message>
        <source>Finished.</source>
        <translation>Fertig.</translation>
    </message>
    <message>
        <source>Force stop</source>
        <translation>Stopp erzwingen</translation>
    </message>
    <message>
        <source>The command is already stopping. Forcing it can leave its work half done.</source>
        <translation>Der Befehl wird bereits gestoppt. Ein erzwungener Stopp kann seine Arbeit halb erledigt lassen.</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>Speichern unter…</translation>
    </message>
    <message>
        <source>This cannot be undone.</source>
        <translation>Das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Show the log</source>
        <translation>Protokoll anzeigen</translation>
    </message>
    <message>
        <source>That did not succeed, for the reason above.</source>
        <translation>Das ist aus dem oben genannten Grund nicht gelungen.</translation>
    </message>
</context>
<context>
    <name>csis::shell::CommandForm</name>
    <message>
        <source>Browse…</source>
        <translation>Durchsuchen …</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>Erweitert</translation>
    </message>
    <message>
        <source>default</source>
        <translation>Vorgabe</translation>
    </message>
    <message>
        <source>The command %1 has no option %2. Install the version of cs-image-system that came with Studio.</source>
        <translation>Der Befehl %1 hat keine Option %2. Installieren Sie die Version von cs-image-system, die zu Studio gehört.</translation>
    </message>
    <message>
        <source>This cannot begin with a dash.</source>
        <translation>Der Wert darf nicht mit einem Bindestrich beginnen.</translation>
    </message>
    <message>
        <source>This name is in use. Choose another.</source>
        <translation>Dieser Name ist vergeben. Wählen Sie einen anderen.</translation>
    </message>
    <message>
        <source>It is there already.</source>
        <translation>Die Instanz ist bereits dort.</translation>
    </message>
    <message>
        <source>This is required.</source>
        <translation>Diese Angabe ist erforderlich.</translation>
    </message>
    <message>
        <source>This value is not valid. %1</source>
        <translation>Dieser Wert ist ungültig. %1</translation>
    </message>
    <message>
        <source>Asking AWS…</source>
        <translation>AWS wird abgefragt…</translation>
    </message>
    <message>
        <source>%1 (current)</source>
        <translation>%1 (aktuell)</translation>
    </message>
    <message>
        <source>There is nothing to choose from</source>
        <translation>Es steht nichts zur Auswahl</translation>
    </message>
</context>
<context>
    <name>csis::shell::ContextHelp</name>
    <message>
        <source>&amp;Context help</source>
        <translation>&amp;Kontexthilfe</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>&amp;Handbuch</translation>
    </message>
</context>
<context>
    <name>csis::shell::CostView</name>
    <message>
        <source>%1 (SSM endpoints)</source>
        <translation>%1 (SSM-Endpunkte)</translation>
    </message>
    <message>
        <source>Estimated cost of each item</source>
        <translation>Geschätzte Kosten je Eintrag</translation>
    </message>
    <message>
        <source>No cost estimate</source>
        <translation>Keine Kostenschätzung</translation>
    </message>
    <message>
        <source>Estimate: %1</source>
        <translation>Schätzung: %1</translation>
    </message>
</context>
<context>
    <name>csis::shell::DeletedFiles</name>
    <message>
        <source>Restore the file</source>
        <translation>Datei wiederherstellen</translation>
    </message>
    <message>
        <source>%1 was deleted from the disk.</source>
        <translation>%1 wurde vom Datenträger gelöscht.</translation>
    </message>
    <message>
        <source>%1 was deleted from the disk. It declared these deployed items: %2.</source>
        <translation>%1 wurde vom Datenträger gelöscht. Die Datei deklarierte diese bereitgestellten Einträge: %2.</translation>
    </message>
</context>
<context>
    <name>csis::shell::DeployedModel</name>
    <message>
        <source>not read</source>
        <translation>nicht gelesen</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Last backup</source>
        <translation>Letzte Sicherung</translation>
    </message>
    <message>
        <source>Administrator</source>
        <translation>Administrator</translation>
    </message>
    <message>
        <source>idle stop %1 min</source>
        <translation>Leerlaufstopp %1 min</translation>
    </message>
    <message>
        <source>always on</source>
        <translation>immer an</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>noch keine</translation>
    </message>
    <message>
        <source>backups off</source>
        <translation>ausgeschaltet</translation>
    </message>
    <message>
        <source>no account</source>
        <translation>kein Konto</translation>
    </message>
    <message numerus="yes">
        <source>on %n instance(s)</source>
        <translation>
            <numerusform>auf %n Instanz</numerusform>
            <numerusform>auf %n Instanzen</numerusform>
        </translation>
    </message>
    <message>
        <source>Apply to rename it from %1</source>
        <translation>Anwenden, um %1 umzubenennen</translation>
    </message>
    <message>
        <source>Apply to revoke the access</source>
        <translation>Anwenden, um den Zugang zu entziehen</translation>
    </message>
    <message>
        <source>Add an SSH key</source>
        <translation>SSH-Schlüssel hinzufügen</translation>
    </message>
    <message>
        <source>Apply to create it</source>
        <translation>Zum Erstellen anwenden</translation>
    </message>
    <message>
        <source>Apply: %1</source>
        <translation>Anwenden: %1</translation>
    </message>
    <message>
        <source>Read its report: %1</source>
        <translation>Bericht lesen: %1</translation>
    </message>
    <message>
        <source>Grow the disk, which is nearly full</source>
        <translation>Die fast volle Platte vergrößern</translation>
    </message>
    <message>
        <source>Restart it to finish the updates</source>
        <translation>Neu starten, um die Updates abzuschließen</translation>
    </message>
    <message>
        <source>%1% used</source>
        <translation>%1 % belegt</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>Platte</translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>Zeitplan</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>Kosten</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Nächster Schritt</translation>
    </message>
    <message>
        <source>not recorded</source>
        <translation>nicht aufgezeichnet</translation>
    </message>
    <message>
        <source>Apply to change the access</source>
        <translation>Anwenden, um den Zugang zu ändern</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
</context>
<context>
    <name>csis::shell::DeployedView</name>
    <message numerus="yes">
        <source>… and %n more</source>
        <translation>
            <numerusform>… und %n weiterer</numerusform>
            <numerusform>… und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is deployed</source>
        <translation>Nichts ist bereitgestellt</translation>
    </message>
    <message>
        <source>Reading the status…</source>
        <translation>Status wird gelesen …</translation>
    </message>
    <message>
        <source>Operations</source>
        <translation>Aktionen</translation>
    </message>
    <message>
        <source>Import a storage…</source>
        <translation>Speicher importieren …</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Mehr</translation>
    </message>
    <message>
        <source>Copy ID</source>
        <translation>ID kopieren</translation>
    </message>
    <message>
        <source>Copy address</source>
        <translation>Adresse kopieren</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Status read on %1.</source>
        <translation>Status gelesen am %1.</translation>
    </message>
    <message>
        <source>The status has not been read.</source>
        <translation>Der Status wurde nicht gelesen.</translation>
    </message>
    <message>
        <source>Cannot read the status: %1</source>
        <translation>Der Status kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>Start the sandbox</source>
        <translation>Sandbox starten</translation>
    </message>
    <message>
        <source>Details of the selected row</source>
        <translation>Details der gewählten Zeile</translation>
    </message>
    <message>
        <source>Stop waiting</source>
        <translation>Nicht mehr warten</translation>
    </message>
    <message>
        <source>Changes were applied from another checkout. Get them, or update the meta-state.
%1</source>
        <translation>Aus einem anderen Checkout wurden Änderungen angewendet. Holen Sie sie, oder aktualisieren Sie den Meta-Zustand.
%1</translation>
    </message>
    <message>
        <source>Has an account on %1.</source>
        <translation>Hat ein Konto auf %1.</translation>
    </message>
    <message>
        <source>Instances and storages appear here after an apply to this target.</source>
        <translation>Instanzen und Speicher erscheinen hier nach dem Anwenden auf dieses Ziel.</translation>
    </message>
    <message>
        <source>A run is active</source>
        <translation>Ein Lauf ist aktiv</translation>
    </message>
    <message>
        <source>What it creates appears here when it has finished.</source>
        <translation>Was er anlegt, erscheint hier, sobald er beendet ist.</translation>
    </message>
    <message>
        <source>Instances, storages and users</source>
        <translation>Instanzen, Speicher und Benutzer</translation>
    </message>
</context>
<context>
    <name>csis::shell::EditPage</name>
    <message>
        <source>Studio messages</source>
        <translation>Meldungen von Studio</translation>
    </message>
    <message>
        <source>Outline</source>
        <translation>Gliederung</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Hilfe</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>References</source>
        <translation>Verweise</translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation>&amp;Suchen</translation>
    </message>
    <message>
        <source>Re&amp;name item…</source>
        <translation>Eintrag um&amp;benennen …</translation>
    </message>
    <message>
        <source>Find in projec&amp;t</source>
        <translation>Im Projek&amp;t suchen</translation>
    </message>
    <message>
        <source>Fi&amp;x…</source>
        <translation>&amp;Beheben …</translation>
    </message>
    <message>
        <source>&amp;References</source>
        <translation>V&amp;erweise</translation>
    </message>
    <message>
        <source>Editor</source>
        <translation>Editor</translation>
    </message>
    <message>
        <source>Next view</source>
        <translation>Nächste Ansicht</translation>
    </message>
    <message>
        <source>Reset layout</source>
        <translation>Anordnung zurücksetzen</translation>
    </message>
    <message>
        <source>Problems %1</source>
        <translation>Probleme %1</translation>
    </message>
    <message>
        <source>replace %1 with %2</source>
        <translation>%1 durch %2 ersetzen</translation>
    </message>
    <message>
        <source>Nothing was edited: the file has changed or is read-only.</source>
        <translation>Nichts wurde bearbeitet: Die Datei wurde geändert oder ist schreibgeschützt.</translation>
    </message>
    <message numerus="yes">
        <source>%n file(s)</source>
        <translation>
            <numerusform>%n Datei</numerusform>
            <numerusform>%n Dateien</numerusform>
        </translation>
    </message>
    <message>
        <source>Update prices</source>
        <translation>Preise aktualisieren</translation>
    </message>
    <message>
        <source>Form</source>
        <translation>Formular</translation>
    </message>
    <message>
        <source>HCL</source>
        <translation>HCL</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>All files</source>
        <translation>Dateien</translation>
    </message>
    <message numerus="yes">
        <source>Replaced in %1: %n place(s).</source>
        <translation>
            <numerusform>Ersetzt in %1: %n Stelle.</numerusform>
            <numerusform>Ersetzt in %1: %n Stellen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Close %1</source>
        <translation>%1 schließen</translation>
    </message>
</context>
<context>
    <name>csis::shell::EditSheet</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>%1 (required)</source>
        <translation>%1 (erforderlich)</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message numerus="yes">
        <source>%n place(s)</source>
        <translation>
            <numerusform>%n Stelle</numerusform>
            <numerusform>%n Stellen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n file(s)</source>
        <translation>
            <numerusform>%n Datei</numerusform>
            <numerusform>%n Dateien</numerusform>
        </translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Hinweise</translation>
    </message>
    <message>
        <source>Preview of the edit</source>
        <translation>Vorschau der Änderung</translation>
    </message>
    <message>
        <source>Not applied:</source>
        <translation>Nicht angewendet:</translation>
    </message>
    <message>
        <source>Cannot apply yet:</source>
        <translation>Noch nicht anwendbar:</translation>
    </message>
</context>
<context>
    <name>csis::shell::EditorActions</name>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>Save a&amp;ll</source>
        <translation>A&amp;lles speichern</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Wiederholen</translation>
    </message>
    <message>
        <source>R&amp;eplace</source>
        <translation>&amp;Ersetzen</translation>
    </message>
    <message>
        <source>&amp;Comment or uncomment</source>
        <translation>Aus- oder ein&amp;kommentieren</translation>
    </message>
    <message>
        <source>Complete &amp;word</source>
        <translation>W&amp;ort ergänzen</translation>
    </message>
    <message>
        <source>Show the decrypted &amp;value</source>
        <translation>Entschlüsselten &amp;Wert anzeigen</translation>
    </message>
    <message>
        <source>Duplicate line</source>
        <translation>Zeile verdoppeln</translation>
    </message>
    <message>
        <source>Move line up</source>
        <translation>Zeile nach oben</translation>
    </message>
    <message>
        <source>Move line down</source>
        <translation>Zeile nach unten</translation>
    </message>
    <message>
        <source>Fold</source>
        <translation>Einklappen</translation>
    </message>
    <message>
        <source>Unfold</source>
        <translation>Ausklappen</translation>
    </message>
    <message>
        <source>Larger text</source>
        <translation>Größere Schrift</translation>
    </message>
    <message>
        <source>Smaller text</source>
        <translation>Kleinere Schrift</translation>
    </message>
    <message>
        <source>Reset text size</source>
        <translation>Textgröße zurücksetzen</translation>
    </message>
    <message>
        <source>Tab leaves the editor</source>
        <translation>Tab verlässt den Editor</translation>
    </message>
    <message>
        <source>Go to &amp;line…</source>
        <translation>Gehe zu &amp;Zeile …</translation>
    </message>
    <message>
        <source>Close &amp;file</source>
        <translation>&amp;Datei schließen</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Ausschneiden</translation>
    </message>
    <message>
        <source>C&amp;opy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>E&amp;infügen</translation>
    </message>
</context>
<context>
    <name>csis::shell::EditorTabs</name>
    <message>
        <source>Open files</source>
        <translation>Offene Dateien</translation>
    </message>
    <message>
        <source>Text of %1</source>
        <translation>Text von %1</translation>
    </message>
    <message>
        <source>%1, unsaved</source>
        <translation>%1, nicht gespeichert</translation>
    </message>
    <message>
        <source>No file is open</source>
        <translation>Keine Datei ist offen</translation>
    </message>
    <message>
        <source>Select an item or a file in the outline to edit it.</source>
        <translation>Wählen Sie in der Gliederung einen Eintrag oder eine Datei zum Bearbeiten.</translation>
    </message>
    <message>
        <source>This file is larger than 4 MB, so only its beginning is shown. Split it, or edit it in another program.</source>
        <translation>Diese Datei ist größer als 4 MB, daher wird nur ihr Anfang angezeigt. Teilen Sie sie auf oder bearbeiten Sie sie in einem anderen Programm.</translation>
    </message>
    <message>
        <source>This file is not valid UTF-8. It is read-only, because saving it would lose characters.</source>
        <translation>Diese Datei ist kein gültiges UTF-8. Sie ist schreibgeschützt, weil beim Speichern Zeichen verloren gingen.</translation>
    </message>
    <message>
        <source>Convert from Latin-1</source>
        <translation>Aus Latin-1 konvertieren</translation>
    </message>
    <message>
        <source>Convert…</source>
        <translation>Umwandeln…</translation>
    </message>
    <message>
        <source>These values are implied by csis.yaml. To edit them, convert the project to separate files.</source>
        <translation>Diese Werte ergeben sich aus csis.yaml. Wandeln Sie das Projekt in einzelne Dateien um, um sie zu ändern.</translation>
    </message>
</context>
<context>
    <name>csis::shell::EffectView</name>
    <message>
        <source>What a run would do</source>
        <translation>Was ein Lauf täte</translation>
    </message>
    <message numerus="yes">
        <source>… and %n more</source>
        <translation>
            <numerusform>… und %n weiterer</numerusform>
            <numerusform>… und %n weitere</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Fix %n error(s) before you run.</source>
        <translation>
            <numerusform>Beheben Sie vor dem Lauf %n Fehler.</numerusform>
            <numerusform>Beheben Sie vor dem Lauf %n Fehler.</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes expected</source>
        <translation>Keine Änderungen erwartet</translation>
    </message>
    <message>
        <source>The configuration matches the meta-state. Run a plan to compare every setting with the deployed resources.</source>
        <translation>Die Konfiguration entspricht dem Meta-Zustand. Ein Plan vergleicht jede Einstellung mit den bereitgestellten Ressourcen.</translation>
    </message>
    <message>
        <source>Estimated from the meta-state. A plan gives the exact changes.</source>
        <translation>Aus dem Meta-Zustand geschätzt. Ein Plan zeigt die genauen Änderungen.</translation>
    </message>
</context>
<context>
    <name>csis::shell::FilePrompts</name>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>This edit spans several files. Undo your later changes in %1 first.</source>
        <translation>Diese Änderung betrifft mehrere Dateien. Machen Sie zuerst Ihre späteren Änderungen in %1 rückgängig.</translation>
    </message>
    <message>
        <source>The restored text conflicts with later changes to %1 on disk.</source>
        <translation>Der wiederhergestellte Text steht im Konflikt mit später gespeicherten Änderungen an %1.</translation>
    </message>
    <message>
        <source>%1 saved %2</source>
        <translation>%1 gespeichert %2</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>%1 changed on disk while you have unsaved edits.</source>
        <translation>%1 wurde extern geändert, und Sie haben ungespeicherte Änderungen.</translation>
    </message>
    <message>
        <source>Not saved: %1 was changed on disk by someone else.</source>
        <translation>Nicht gespeichert: %1 wurde auf der Platte von anderen geändert.</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Neu laden</translation>
    </message>
    <message>
        <source>Load the file from disk. You can undo this.</source>
        <translation>Lädt die gespeicherte Datei. Das lässt sich rückgängig machen.</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>Replace the file on disk with your version</source>
        <translation>Die gespeicherte Datei durch Ihre Version ersetzen</translation>
    </message>
    <message>
        <source>%1 has changed since it was compared; compare again.</source>
        <translation>%1 hat sich seit dem Vergleich geändert; vergleichen Sie noch einmal.</translation>
    </message>
    <message>
        <source>merge with the disk</source>
        <translation>mit der Platte zusammenführen</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message>
        <source>The last session ended without saving: %1.</source>
        <translation>Die letzte Sitzung endete ohne zu speichern: %1.</translation>
    </message>
    <message>
        <source>This file is not saved. Save it before closing?</source>
        <translation>Diese Datei ist nicht gespeichert. Vor dem Schließen speichern?</translation>
    </message>
    <message>
        <source>Locate…</source>
        <translation>Ordner suchen …</translation>
    </message>
    <message>
        <source>The folder %1 was moved or deleted, so nothing can be saved. Your edits are still here.</source>
        <translation>Der Ordner %1 wurde verschoben oder gelöscht, daher lässt sich nichts speichern. Ihre Änderungen sind noch da.</translation>
    </message>
</context>
<context>
    <name>csis::shell::FindView</name>
    <message>
        <source>Regular e&amp;xpression</source>
        <translation>Regulärer &amp;Ausdruck</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>&amp;Groß und klein</translation>
    </message>
    <message>
        <source>Whole &amp;words</source>
        <translation>Ganze &amp;Wörter</translation>
    </message>
    <message>
        <source>Replace &amp;all</source>
        <translation>Alle &amp;ersetzen</translation>
    </message>
    <message numerus="yes">
        <source>more than %n place(s)</source>
        <translation>
            <numerusform>mehr als %n Stelle</numerusform>
            <numerusform>mehr als %n Stellen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n place(s)</source>
        <translation>
            <numerusform>%n Stelle</numerusform>
            <numerusform>%n Stellen</numerusform>
        </translation>
    </message>
    <message>
        <source>Find in every file of the project</source>
        <translation>In allen Dateien des Projekts suchen</translation>
    </message>
    <message>
        <source>Search text</source>
        <translation>Suchtext</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersetzen durch</translation>
    </message>
    <message>
        <source>Replacement text</source>
        <translation>Ersatztext</translation>
    </message>
    <message>
        <source>With a regular expression, \1 to \9 insert its groups</source>
        <translation>Bei einem regulären Ausdruck fügen \1 bis \9 seine Gruppen ein</translation>
    </message>
    <message>
        <source>Replaces in all files as one undo step, without saving</source>
        <translation>Ersetzt in allen Dateien, ohne zu speichern; in einem Schritt widerrufbar</translation>
    </message>
    <message>
        <source>Search results</source>
        <translation>Suchergebnisse</translation>
    </message>
    <message>
        <source>Find in the project</source>
        <translation>Im Projekt suchen</translation>
    </message>
    <message>
        <source>Matches appear here as you type. Press Enter to open one.</source>
        <translation>Treffer erscheinen hier während der Eingabe. Die Eingabetaste öffnet einen Treffer.</translation>
    </message>
</context>
<context>
    <name>csis::shell::FormBinding</name>
    <message>
        <source>Nothing was edited: %1 has changed in the editor.</source>
        <translation>Nichts wurde bearbeitet: %1 wurde im Editor geändert.</translation>
    </message>
    <message>
        <source>Nothing was edited: the file has changed or is read-only.</source>
        <translation>Nichts wurde bearbeitet: Die Datei wurde geändert oder ist schreibgeschützt.</translation>
    </message>
    <message>
        <source>Estimated cost: %1</source>
        <translation>Geschätzte Kosten: %1</translation>
    </message>
    <message>
        <source>Nothing was edited. Fix the syntax error in %1 first.</source>
        <translation>Es wurde nichts geändert. Beheben Sie zuerst den Syntaxfehler in %1.</translation>
    </message>
</context>
<context>
    <name>csis::shell::FoundBar</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message numerus="yes">
        <source>%n provider(s) in %1</source>
        <translation>
            <numerusform>%n Provider in %1</numerusform>
            <numerusform>%n Provider in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n module(s) in %1</source>
        <translation>
            <numerusform>%n Modul in %1</numerusform>
            <numerusform>%n Module in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>the sandbox, running</source>
        <translation>die Sandbox, sie läuft</translation>
    </message>
    <message>
        <source>the sandbox, ready</source>
        <translation>die Sandbox, bereit</translation>
    </message>
    <message>
        <source>cloud keys in the environment</source>
        <translation>Cloud-Schlüssel in der Umgebung</translation>
    </message>
    <message>
        <source>cloud profile %1</source>
        <translation>Cloud-Profil %1</translation>
    </message>
    <message>
        <source>No sandbox: %1.</source>
        <translation>Keine Sandbox: %1.</translation>
    </message>
    <message>
        <source>Cloud profile %1 is not known: %2.</source>
        <translation>Cloud-Profil %1 ist nicht bekannt: %2.</translation>
    </message>
    <message>
        <source>%1 (%2), used instead of tofu in the sandbox</source>
        <translation>%1 (%2), ersetzt tofu in der Sandbox</translation>
    </message>
    <message>
        <source>providers configured in %1</source>
        <translation>Provider konfiguriert in %1</translation>
    </message>
    <message>
        <source>No %1 found (you can choose one under Settings, Tools): %2</source>
        <translation>%1 nicht gefunden (wählbar unter Einstellungen, Werkzeuge): %2</translation>
    </message>
    <message>
        <source>No %1: you can edit and validate, but not plan. Install OpenTofu or Terraform, or choose one under Settings, Tools.</source>
        <translation>%1 fehlt: Sie können bearbeiten und validieren, aber nicht planen. Installieren Sie OpenTofu oder Terraform oder wählen Sie eines unter Einstellungen, Werkzeuge.</translation>
    </message>
    <message>
        <source>No provider mirror: the first run downloads the providers. You can choose a mirror under Settings, Tools.</source>
        <translation>Kein Provider-Spiegel: Der erste Lauf lädt die Provider herunter. Einen Spiegel wählen Sie unter Einstellungen, Werkzeuge.</translation>
    </message>
    <message>
        <source>The provider mirror %1 contains no providers. Choose another one under Settings, Tools.</source>
        <translation>Der Provider-Spiegel %1 enthält keine Provider. Wählen Sie unter Einstellungen, Werkzeuge einen anderen.</translation>
    </message>
    <message>
        <source>No modules in %1. Copy them there, or change module_source_base in cfg/.</source>
        <translation>Keine Module in %1. Kopieren Sie sie dorthin oder ändern Sie module_source_base in cfg/.</translation>
    </message>
    <message>
        <source>No sandbox: %1 does not exist. Choose its Python under Settings, Sandbox.</source>
        <translation>Keine Sandbox: %1 existiert nicht. Wählen Sie ihr Python unter Einstellungen, Sandbox.</translation>
    </message>
    <message>
        <source>Found for this project: %1.</source>
        <translation>Für dieses Projekt gefunden: %1.</translation>
    </message>
    <message>
        <source>No profile %1 in %2. Only cloud runs need it. Signing in creates it.</source>
        <translation>Kein Profil %1 in %2. Nur Läufe in der Cloud brauchen es. Die Anmeldung legt es an.</translation>
    </message>
</context>
<context>
    <name>csis::shell::Guided</name>
    <message>
        <source>Detach a storage…</source>
        <translation>Speicher abhängen …</translation>
    </message>
    <message>
        <source>Archive…</source>
        <translation>Archivieren …</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Wiederherstellen …</translation>
    </message>
    <message>
        <source>Forget…</source>
        <translation>Vergessen …</translation>
    </message>
    <message>
        <source>Upgrade to another build…</source>
        <translation>Auf anderen Build aktualisieren …</translation>
    </message>
    <message>
        <source>Attach a storage…</source>
        <translation>Speicher anhängen …</translation>
    </message>
    <message>
        <source>Replace the instance…</source>
        <translation>Instanz ersetzen …</translation>
    </message>
    <message>
        <source>Cancel the replacement…</source>
        <translation>Ersetzung zurücknehmen …</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>Überprüfen</translation>
    </message>
    <message>
        <source>Validation would fail: %1</source>
        <translation>Die Validierung würde fehlschlagen: %1</translation>
    </message>
    <message>
        <source>The gate will allow destroying %1: %2.</source>
        <translation>Das Gate wird das Löschen von %1 erlauben: %2.</translation>
    </message>
    <message>
        <source>Move to another zone…</source>
        <translation>In eine andere Zone verschieben…</translation>
    </message>
</context>
<context>
    <name>csis::shell::HclPanel</name>
    <message>
        <source>HCL of the selected item</source>
        <translation>HCL des gewählten Eintrags</translation>
    </message>
    <message>
        <source>The YAML has errors. This is the last valid HCL.</source>
        <translation>Das YAML hat Fehler. Dies ist das letzte gültige HCL.</translation>
    </message>
    <message>
        <source>Its part of %1</source>
        <translation>Sein Anteil an %1</translation>
    </message>
    <message>
        <source>The HCL appears once the errors in the YAML are fixed.</source>
        <translation>Das HCL erscheint, sobald die Fehler im YAML behoben sind.</translation>
    </message>
    <message>
        <source>Select an instance, a storage or a user to see its HCL.</source>
        <translation>Wählen Sie eine Instanz, einen Speicher oder einen Benutzer, um das HCL zu sehen.</translation>
    </message>
    <message>
        <source>%1 has no HCL, because it is managed outside this project.</source>
        <translation>%1 hat kein HCL, weil es außerhalb dieses Projekts verwaltet wird.</translation>
    </message>
    <message>
        <source>%1 has no HCL, because its state is %2.</source>
        <translation>%1 hat kein HCL, weil sein Zustand %2 ist.</translation>
    </message>
    <message>
        <source>%1 has no HCL of its own. It affects %2, which is under All files.</source>
        <translation>%1 hat kein eigenes HCL. Es wirkt auf %2, das unter „Dateien“ steht.</translation>
    </message>
    <message>
        <source>%1 has no HCL, because nothing in the next run uses it.</source>
        <translation>%1 hat kein HCL, weil im nächsten Lauf nichts es verwendet.</translation>
    </message>
    <message>
        <source>Its launch script, which runs once as root at the first boot</source>
        <translation>Ihr Startskript, das beim ersten Start einmal als root läuft</translation>
    </message>
    <message>
        <source>The next apply replaces this instance</source>
        <translation>Das nächste Anwenden ersetzt diese Instanz</translation>
    </message>
    <message>
        <source>The next apply replaces this storage</source>
        <translation>Das nächste Anwenden ersetzt diesen Speicher</translation>
    </message>
    <message>
        <source>This line was applied last.</source>
        <translation>Diese Zeile wurde zuletzt angewendet.</translation>
    </message>
    <message>
        <source>Click to show these lines.</source>
        <translation>Klicken Sie, um diese Zeilen anzuzeigen.</translation>
    </message>
</context>
<context>
    <name>csis::shell::HelpView</name>
    <message>
        <source>Documentation</source>
        <translation>Dokumentation</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>One of:</source>
        <translation>Eines von:</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>required</source>
        <translation>erforderlich</translation>
    </message>
    <message>
        <source>Other rules of %1</source>
        <translation>Andere Regeln zu %1</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Tasten</translation>
    </message>
    <message>
        <source>Studio</source>
        <translation>Studio</translation>
    </message>
    <message>
        <source>Forms, quick fixes and item operations all edit your YAML files, and each edit can be undone.</source>
        <translation>Formulare, Schnellkorrekturen und Aktionen an Einträgen bearbeiten Ihre YAML-Dateien. Jede Änderung lässt sich rückgängig machen.</translation>
    </message>
    <message>
        <source>Problems and the HCL update as you type. Changes estimates what a run would do from the meta-state.</source>
        <translation>Probleme und HCL werden während der Eingabe aktualisiert. „Änderungen“ schätzt anhand des Meta-Zustands, was ein Lauf täte.</translation>
    </message>
    <message>
        <source>A dry run generates and validates files. Review shows the changes and the gate result, then asks for approval.</source>
        <translation>Ein Probelauf erzeugt und validiert Dateien. „Prüfen“ zeigt die Änderungen und das Gate-Ergebnis und bittet dann um Genehmigung.</translation>
    </message>
    <message>
        <source>Press F1 in the editor, in a form or on a problem for an explanation.</source>
        <translation>F1 zeigt im Editor, in einem Formular oder bei einem Problem eine Erklärung.</translation>
    </message>
</context>
<context>
    <name>csis::shell::ImagesView</name>
    <message>
        <source>newest build</source>
        <translation>neuester Build</translation>
    </message>
    <message>
        <source>older build</source>
        <translation>älterer Build</translation>
    </message>
    <message>
        <source>simulated: no modification or test ran</source>
        <translation>simuliert: weder Modifikationen noch Tests wurden ausgeführt</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>aktuell</translation>
    </message>
    <message>
        <source>behind</source>
        <translation>veraltet</translation>
    </message>
    <message>
        <source>Image, build and instance</source>
        <translation>Image, Build und Instanz</translation>
    </message>
    <message>
        <source>Baked from</source>
        <translation>Gebacken aus</translation>
    </message>
    <message>
        <source>Baked on</source>
        <translation>Gebacken am</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Images and their builds</source>
        <translation>Images und ihre Builds</translation>
    </message>
    <message>
        <source>Operations</source>
        <translation>Aktionen</translation>
    </message>
    <message>
        <source>Bake images…</source>
        <translation>Images backen …</translation>
    </message>
    <message>
        <source>Bake again…</source>
        <translation>Erneut backen …</translation>
    </message>
    <message>
        <source>Bakes the selected image even if it has not changed</source>
        <translation>Backt das ausgewählte Image, auch wenn es sich nicht geändert hat</translation>
    </message>
    <message>
        <source>due: %1</source>
        <translation>fällig: %1</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
</context>
<context>
    <name>csis::shell::ItemActions</name>
    <message>
        <source>Edit in the form</source>
        <translation>Im Formular bearbeiten</translation>
    </message>
    <message>
        <source>Show its history</source>
        <translation>Verlauf anzeigen</translation>
    </message>
    <message>
        <source>Find references</source>
        <translation>Verweise finden</translation>
    </message>
</context>
<context>
    <name>csis::shell::ItemHistory</name>
    <message>
        <source>History of the selected item</source>
        <translation>Verlauf des gewählten Eintrags</translation>
    </message>
    <message>
        <source>Select an instance, a storage or a user to see its history.</source>
        <translation>Wählen Sie eine Instanz, einen Speicher oder einen Benutzer, um den Verlauf zu sehen.</translation>
    </message>
    <message>
        <source>Nothing is recorded about it for this target.</source>
        <translation>Für dieses Ziel ist dazu nichts aufgezeichnet.</translation>
    </message>
    <message>
        <source>Not finished: %1</source>
        <translation>Nicht abgeschlossen: %1</translation>
    </message>
    <message>
        <source>Applies from this folder</source>
        <translation>Läufe aus diesem Ordner</translation>
    </message>
    <message>
        <source>Meta-state: %1</source>
        <translation>Meta-Zustand: %1</translation>
    </message>
</context>
<context>
    <name>csis::shell::ItemOperations</name>
    <message numerus="yes">
        <source> and %n more</source>
        <translation>
            <numerusform> und %n weiteres</numerusform>
            <numerusform> und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>Update these template references by hand: %1</source>
        <translation>Passen Sie diese Verweise in Vorlagen von Hand an: %1</translation>
    </message>
    <message>
        <source>%1 → none</source>
        <translation>%1 → keine</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>These references will use the default: %1.</source>
        <translation>Diese Verweise verwenden dann den Standard: %1.</translation>
    </message>
    <message numerus="yes">
        <source>References in %n place(s) are kept and become errors, because removing them would select the default.</source>
        <translation>
            <numerusform>Verweise an %n Stelle bleiben erhalten und werden zu Fehlern, weil ohne sie der Standard gälte.</numerusform>
            <numerusform>Verweise an %n Stellen bleiben erhalten und werden zu Fehlern, weil ohne sie der Standard gälte.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (%2:%3)</source>
        <translation>%1 (%2:%3)</translation>
    </message>
    <message>
        <source>delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>Nothing in the project refers to it.</source>
        <translation>Nichts im Projekt verweist darauf.</translation>
    </message>
    <message numerus="yes">
        <source>%n place(s) refer to it: %1.</source>
        <translation>
            <numerusform>%n Stelle verweist darauf: %1.</numerusform>
            <numerusform>%n Stellen verweisen darauf: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Delete with references</source>
        <translation>Mit Verweisen löschen</translation>
    </message>
    <message>
        <source>References to it are kept and become errors.</source>
        <translation>Verweise darauf bleiben erhalten und werden zu Fehlern.</translation>
    </message>
    <message>
        <source>Nothing was edited: the file has changed or is read-only. Check the updated preview and try again.</source>
        <translation>Nichts wurde bearbeitet: Die Datei wurde geändert oder ist schreibgeschützt. Prüfen Sie die neue Vorschau und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen …</translation>
    </message>
    <message>
        <source>Duplicate…</source>
        <translation>Verdoppeln …</translation>
    </message>
    <message>
        <source>Move to another file…</source>
        <translation>In eine andere Datei verschieben …</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Löschen …</translation>
    </message>
    <message>
        <source>Add %1…</source>
        <translation>%1 hinzufügen …</translation>
    </message>
    <message>
        <source>Rename %1 %2</source>
        <translation>%1 %2 umbenennen</translation>
    </message>
    <message>
        <source>Updates every reference in the project as one undo step. References by alias are not changed.</source>
        <translation>Passt alle Verweise im Projekt an; in einem Schritt widerrufbar. Verweise über Aliasse bleiben unverändert.</translation>
    </message>
    <message>
        <source>New name</source>
        <translation>Neuer Name</translation>
    </message>
    <message>
        <source>rename %1 to %2</source>
        <translation>%1 in %2 umbenennen</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>The project has no file for a %1 yet.</source>
        <translation>Das Projekt hat noch keine Datei für Einträge der Art %1.</translation>
    </message>
    <message>
        <source>Add: %1</source>
        <translation>Hinzufügen: %1</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>The file to add it to</source>
        <translation>Die Zieldatei</translation>
    </message>
    <message>
        <source>add %1</source>
        <translation>%1 hinzufügen</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 hinzufügen</translation>
    </message>
    <message>
        <source>Duplicate %1 %2</source>
        <translation>%1 %2 verdoppeln</translation>
    </message>
    <message>
        <source>Adds a copy under a new name. Problems then lists any values that must be unique.</source>
        <translation>Fügt eine Kopie unter neuem Namen hinzu. „Probleme“ nennt danach die Werte, die eindeutig sein müssen.</translation>
    </message>
    <message>
        <source>Name of the copy</source>
        <translation>Name der Kopie</translation>
    </message>
    <message>
        <source>duplicate %1</source>
        <translation>%1 verdoppeln</translation>
    </message>
    <message>
        <source>Delete %1 %2</source>
        <translation>%1 %2 löschen</translation>
    </message>
    <message>
        <source>Searching for references…</source>
        <translation>Verweise werden gesucht …</translation>
    </message>
    <message>
        <source>Also remove references to it</source>
        <translation>Auch Verweise darauf entfernen</translation>
    </message>
    <message>
        <source>Use the default where a reference is optional</source>
        <translation>Bei optionalen Verweisen den Standard verwenden</translation>
    </message>
    <message>
        <source>There is no other file that %1 can move to.</source>
        <translation>Es gibt keine andere Datei, in die sich %1 verschieben lässt.</translation>
    </message>
    <message>
        <source>Cannot move %1 to %2.</source>
        <translation>%1 lässt sich nicht nach %2 verschieben.</translation>
    </message>
    <message>
        <source>Move %1 %2</source>
        <translation>%1 %2 verschieben</translation>
    </message>
    <message>
        <source>Moves the entry and its comments. The generated files do not change.</source>
        <translation>Verschiebt den Eintrag samt Kommentaren. Die erzeugten Dateien ändern sich nicht.</translation>
    </message>
    <message>
        <source>To file</source>
        <translation>In Datei</translation>
    </message>
    <message>
        <source>move %1 to %2</source>
        <translation>%1 nach %2 verschieben</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>Verschieben</translation>
    </message>
    <message>
        <source>The next apply stops managing %1, which stays in AWS.</source>
        <translation>Nach dem nächsten Anwenden wird %1 nicht mehr verwaltet und bleibt in AWS.</translation>
    </message>
    <message>
        <source>%1 has no account on a deployed instance.</source>
        <translation>%1 hat auf keiner bereitgestellten Instanz ein Konto.</translation>
    </message>
    <message>
        <source>The next apply removes the access of %1 to %2, and ends their sessions. Their files are kept.</source>
        <translation>Das nächste Anwenden entzieht %1 den Zugang zu %2 und beendet die Sitzungen. Die Dateien bleiben erhalten.</translation>
    </message>
    <message>
        <source>A snapshot keeps the files on its root volume.</source>
        <translation>Ein Snapshot bewahrt die Dateien des Root-Volumes.</translation>
    </message>
    <message>
        <source>The files on its root volume are lost.</source>
        <translation>Die Dateien auf ihrem Root-Volume gehen verloren.</translation>
    </message>
    <message>
        <source>A snapshot keeps its data, and is billed until you delete it.</source>
        <translation>Ein Snapshot bewahrt die Daten und wird berechnet, bis Sie ihn löschen.</translation>
    </message>
    <message>
        <source>Its data is lost.</source>
        <translation>Die Daten gehen verloren.</translation>
    </message>
    <message>
        <source>The next apply deletes %1. %2 You review the plan first.</source>
        <translation>Das nächste Anwenden löscht %1. %2 Sie prüfen vorher den Plan.</translation>
    </message>
    <message>
        <source>A single-file project has only users, storages and instances. To add more, convert it first.</source>
        <translation>Ein Projekt in einer Datei hat nur Benutzer, Speicher und Instanzen. Wandeln Sie es um, wenn Sie mehr brauchen.</translation>
    </message>
    <message>
        <source>Enable shared folders and buckets…</source>
        <translation>Gemeinsame Ordner und Buckets ermöglichen…</translation>
    </message>
    <message>
        <source>The next apply removes the deployed resource if the gate allows it.</source>
        <translation>Das nächste Anwenden entfernt die bereitgestellte Ressource, wenn das Gate es erlaubt.</translation>
    </message>
    <message>
        <source>The next apply renames the deployed resource and keeps its data.</source>
        <translation>Das nächste Anwenden benennt die bereitgestellte Ressource um und behält ihre Daten.</translation>
    </message>
    <message>
        <source>A run treats the renamed item as a new one.</source>
        <translation>Ein Lauf behandelt den umbenannten Eintrag als neuen.</translation>
    </message>
    <message>
        <source>You can change everything later in the form.</source>
        <translation>Sie können später alles im Formular ändern.</translation>
    </message>
</context>
<context>
    <name>csis::shell::LineHints</name>
    <message>
        <source>cannot be applied</source>
        <translation>nicht anwendbar</translation>
    </message>
    <message>
        <source>unmounts %1</source>
        <translation>hängt %1 aus</translation>
    </message>
    <message>
        <source>moves with its data</source>
        <translation>zieht mit den Daten um</translation>
    </message>
    <message>
        <source>deletes data</source>
        <translation>löscht Daten</translation>
    </message>
    <message>
        <source>replaces %1</source>
        <translation>%1 wird ersetzt</translation>
    </message>
    <message>
        <source>lowers protection</source>
        <translation>verringert den Schutz</translation>
    </message>
    <message>
        <source>restart</source>
        <translation>Neustart</translation>
    </message>
    <message>
        <source>changes access</source>
        <translation>ändert den Zugriff</translation>
    </message>
    <message>
        <source>cannot shrink again</source>
        <translation>lässt sich nicht wieder verkleinern</translation>
    </message>
    <message>
        <source>updated in place</source>
        <translation>wird direkt geändert</translation>
    </message>
</context>
<context>
    <name>csis::shell::LiveStatus</name>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>startet</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>stoppt</translation>
    </message>
    <message>
        <source>terminated</source>
        <translation>beendet</translation>
    </message>
    <message>
        <source>terminating</source>
        <translation>wird beendet</translation>
    </message>
    <message>
        <source>available</source>
        <translation>verfügbar</translation>
    </message>
    <message>
        <source>in use</source>
        <translation>in Gebrauch</translation>
    </message>
    <message>
        <source>being created</source>
        <translation>wird erstellt</translation>
    </message>
    <message>
        <source>archived</source>
        <translation>archiviert</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>fehlt</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>not deployed</source>
        <translation>nicht bereitgestellt</translation>
    </message>
</context>
<context>
    <name>csis::shell::MainToolBar</name>
    <message>
        <source>Toolbar</source>
        <translation>Werkzeugleiste</translation>
    </message>
    <message>
        <source>Show the problems</source>
        <translation>Die Probleme zeigen</translation>
    </message>
    <message>
        <source>Sandbox, no real cloud</source>
        <translation>Sandbox, keine echte Cloud</translation>
    </message>
    <message>
        <source>Cloud</source>
        <translation>Cloud</translation>
    </message>
    <message>
        <source>Target: %1</source>
        <translation>Ziel: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n Fehler</numerusform>
            <numerusform>%n Fehler</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n Warnung</numerusform>
            <numerusform>%n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>No problems</source>
        <translation>Keine Probleme</translation>
    </message>
    <message>
        <source>Show the project&apos;s estimated cost</source>
        <translation>Geschätzte Kosten des Projekts anzeigen</translation>
    </message>
    <message>
        <source>Over budget: %1</source>
        <translation>Über dem Budget: %1</translation>
    </message>
    <message>
        <source>About %1</source>
        <translation>Etwa %1</translation>
    </message>
    <message numerus="yes">
        <source>%n note(s)</source>
        <translation>
            <numerusform>%n Hinweis</numerusform>
            <numerusform>%n Hinweise</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::MainWindow</name>
    <message>
        <source>Unsaved: %1</source>
        <translation>Nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>Stop the run and close?</source>
        <translation>Den Lauf stoppen und schließen?</translation>
    </message>
    <message>
        <source>Save before closing?</source>
        <translation>Vor dem Schließen speichern?</translation>
    </message>
    <message>
        <source>Stop, save and close</source>
        <translation>Stoppen, speichern und schließen</translation>
    </message>
    <message>
        <source>Save and close</source>
        <translation>Speichern und schließen</translation>
    </message>
    <message>
        <source>Stop and close</source>
        <translation>Stoppen und schließen</translation>
    </message>
    <message>
        <source>Close without saving</source>
        <translation>Schließen ohne zu speichern</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>%1[*] · %2 · CSIS Studio</source>
        <translation>%1[*] · %2 · CSIS Studio</translation>
    </message>
    <message>
        <source>Item or file</source>
        <translation>Eintrag oder Datei</translation>
    </message>
    <message>
        <source>Start from a &amp;template…</source>
        <translation>Mit einer &amp;Vorlage beginnen …</translation>
    </message>
    <message>
        <source>Try the sand&amp;box</source>
        <translation>Die Sand&amp;box ausprobieren</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Wiederholen</translation>
    </message>
    <message>
        <source>&amp;Go to item or file…</source>
        <translation>&amp;Gehe zu Eintrag oder Datei …</translation>
    </message>
    <message>
        <source>&amp;Command palette…</source>
        <translation>&amp;Befehlspalette …</translation>
    </message>
    <message>
        <source>&amp;Validate again</source>
        <translation>Erneut &amp;prüfen</translation>
    </message>
    <message>
        <source>&amp;About CSIS Studio</source>
        <translation>&amp;Über CSIS Studio</translation>
    </message>
    <message>
        <source>About CSIS Studio</source>
        <translation>Über CSIS Studio</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Bearbeiten</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation>&amp;Gehe zu</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>&amp;Lauf</translation>
    </message>
    <message>
        <source>&amp;Tools</source>
        <translation>&amp;Werkzeuge</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>run: %1</source>
        <translation>Lauf: %1</translation>
    </message>
    <message>
        <source>Start from a template</source>
        <translation>Mit einer Vorlage beginnen</translation>
    </message>
    <message>
        <source>Template:</source>
        <translation>Vorlage:</translation>
    </message>
    <message>
        <source>Check against the &amp;account</source>
        <translation>Mit dem &amp;Konto vergleichen</translation>
    </message>
    <message>
        <source>Open &amp;recent</source>
        <translation>&amp;Zuletzt geöffnet</translation>
    </message>
    <message>
        <source>A run is active. Studio stops it and closes once its locks are released.</source>
        <translation>Ein Lauf ist aktiv. Studio stoppt ihn und schließt sich, sobald seine Sperren freigegeben sind.</translation>
    </message>
    <message>
        <source>&amp;Open project…</source>
        <translation>Projekt ö&amp;ffnen …</translation>
    </message>
    <message>
        <source>Open project</source>
        <translation>Projekt öffnen</translation>
    </message>
    <message>
        <source>CSIS Studio %1
AWS instances and storage, described in YAML.</source>
        <translation>CSIS Studio %1
AWS-Instanzen und Speicher, in YAML beschrieben.</translation>
    </message>
    <message>
        <source>&amp;New project…</source>
        <translation>&amp;Neues Projekt …</translation>
    </message>
    <message>
        <source>&amp;Close project</source>
        <translation>Projekt s&amp;chließen</translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>Seiten</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>Bearbeiten</translation>
    </message>
    <message>
        <source>Map</source>
        <translation>Karte</translation>
    </message>
    <message>
        <source>Folder for the new project</source>
        <translation>Ordner für das neue Projekt</translation>
    </message>
    <message>
        <source>Type a command</source>
        <translation>Befehl eingeben</translation>
    </message>
    <message>
        <source>Terraform &amp;folder (stateless)…</source>
        <translation>Terra&amp;form-Ordner (zustandslos)…</translation>
    </message>
    <message>
        <source>&amp;Project</source>
        <translation>&amp;Projekt</translation>
    </message>
    <message>
        <source>AWS account</source>
        <translation>AWS-Konto</translation>
    </message>
    <message>
        <source>Recovery</source>
        <translation>Wiederherstellung</translation>
    </message>
    <message>
        <source>Images</source>
        <translation>Images</translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation>Geheimnisse</translation>
    </message>
    <message>
        <source>Upgrade and convert</source>
        <translation>Aktualisieren und umwandeln</translation>
    </message>
    <message>
        <source>Tea&amp;m</source>
        <translation>Tea&amp;m</translation>
    </message>
    <message>
        <source>Close when finished</source>
        <translation>Nach Abschluss schließen</translation>
    </message>
    <message>
        <source>Open a shared project…</source>
        <translation>Geteiltes Projekt öffnen…</translation>
    </message>
    <message>
        <source>&amp;Get changes</source>
        <translation>Änderungen &amp;holen</translation>
    </message>
    <message>
        <source>&amp;Share changes…</source>
        <translation>Änderungen &amp;teilen…</translation>
    </message>
    <message>
        <source>Add an instance…</source>
        <translation>Instanz hinzufügen…</translation>
    </message>
    <message>
        <source>Add a storage…</source>
        <translation>Speicher hinzufügen…</translation>
    </message>
    <message>
        <source>One file, with an instance and a volume</source>
        <translation>Eine Datei, mit einer Instanz und einem Volume</translation>
    </message>
    <message>
        <source>One file, with two instances and shared storage</source>
        <translation>Eine Datei mit zwei Instanzen und gemeinsamem Speicher</translation>
    </message>
    <message>
        <source>Two instances and each kind of storage, for the sandbox</source>
        <translation>Zwei Instanzen und jede Art von Speicher, für die Sandbox</translation>
    </message>
    <message>
        <source>For a team: several files, with state in S3</source>
        <translation>Für ein Team: mehrere Dateien, mit State in S3</translation>
    </message>
    <message>
        <source>The same, with several groups of users</source>
        <translation>Dasselbe, mit mehreren Benutzergruppen</translation>
    </message>
    <message>
        <source>Every feature, as a reference</source>
        <translation>Alle Funktionen, zum Nachschlagen</translation>
    </message>
    <message>
        <source>Add a user…</source>
        <translation>Benutzer hinzufügen …</translation>
    </message>
    <message>
        <source>State server</source>
        <translation>Zustandsserver</translation>
    </message>
</context>
<context>
    <name>csis::shell::ManualWindow</name>
    <message>
        <source>Manual</source>
        <translation>Handbuch</translation>
    </message>
    <message>
        <source>Sections</source>
        <translation>Abschnitte</translation>
    </message>
</context>
<context>
    <name>csis::shell::MapPage</name>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>Map</source>
        <translation>Karte</translation>
    </message>
    <message>
        <source>Click an item to edit it. Drag a storage onto an instance to attach it.</source>
        <translation>Klicken Sie zum Bearbeiten auf einen Eintrag. Ziehen Sie einen Speicher auf eine Instanz, um ihn anzubinden.</translation>
    </message>
    <message>
        <source>Drawing the map…</source>
        <translation>Karte wird gezeichnet …</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>Verkleinern</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>Vergrößern</translation>
    </message>
    <message>
        <source>Reset view</source>
        <translation>Ansicht zurücksetzen</translation>
    </message>
    <message>
        <source>Export SVG…</source>
        <translation>SVG exportieren …</translation>
    </message>
    <message>
        <source>Open the map before you export it.</source>
        <translation>Öffnen Sie die Karte, bevor Sie sie exportieren.</translation>
    </message>
    <message>
        <source>Cannot draw the map</source>
        <translation>Die Karte lässt sich nicht zeichnen</translation>
    </message>
    <message>
        <source>No instances or storages</source>
        <translation>Keine Instanzen oder Speicher</translation>
    </message>
    <message>
        <source>Add one on the Edit page, or fix the errors that prevent the project from loading.</source>
        <translation>Fügen Sie auf der Seite „Bearbeiten“ welche hinzu oder beheben Sie die Fehler, die das Laden des Projekts verhindern.</translation>
    </message>
</context>
<context>
    <name>csis::shell::MergeDialog</name>
    <message>
        <source>Merge %1</source>
        <translation>%1 zusammenführen</translation>
    </message>
    <message>
        <source>The result, compared with your version</source>
        <translation>Das Ergebnis, verglichen mit Ihrer Fassung</translation>
    </message>
    <message>
        <source>Theirs, on disk</source>
        <translation>Andere, auf der Festplatte</translation>
    </message>
    <message>
        <source>Theirs</source>
        <translation>Andere</translation>
    </message>
    <message>
        <source>(deleted)</source>
        <translation>(gelöscht)</translation>
    </message>
    <message>
        <source>Conflicts</source>
        <translation>Konflikte</translation>
    </message>
    <message>
        <source>Conflict</source>
        <translation>Konflikt</translation>
    </message>
    <message>
        <source>Mine</source>
        <translation>Meine</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Behalten</translation>
    </message>
    <message>
        <source>choose…</source>
        <translation>wählen …</translation>
    </message>
    <message>
        <source>mine</source>
        <translation>meins</translation>
    </message>
    <message>
        <source>theirs</source>
        <translation>vom Team</translation>
    </message>
    <message>
        <source>both, mine first</source>
        <translation>beides, meins zuerst</translation>
    </message>
    <message>
        <source>Version of %1</source>
        <translation>Fassung von %1</translation>
    </message>
    <message>
        <source>&amp;Mine in every conflict</source>
        <translation>&amp;Meine bei jedem Konflikt</translation>
    </message>
    <message>
        <source>&amp;Theirs in every conflict</source>
        <translation>&amp;Andere bei jedem Konflikt</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message numerus="yes">
        <source>Choose a version for %n conflict(s). All other changes of both sides are kept.</source>
        <translation>
            <numerusform>Wählen Sie eine Fassung für %n Konflikt. Alle übrigen Änderungen beider Seiten bleiben erhalten.</numerusform>
            <numerusform>Wählen Sie eine Fassung für %n Konflikte. Alle übrigen Änderungen beider Seiten bleiben erhalten.</numerusform>
        </translation>
    </message>
    <message>
        <source>The result is not valid YAML: %1</source>
        <translation>Das Ergebnis ist kein gültiges YAML: %1</translation>
    </message>
    <message>
        <source>The changes do not conflict. The result has those of both sides.</source>
        <translation>Die Änderungen widersprechen sich nicht. Das Ergebnis enthält die beider Seiten.</translation>
    </message>
    <message>
        <source>Every conflict is decided. All other changes of both sides are kept.</source>
        <translation>Alle Konflikte sind entschieden. Alle übrigen Änderungen beider Seiten bleiben erhalten.</translation>
    </message>
    <message>
        <source>Use this text</source>
        <translation>Diesen Text nehmen</translation>
    </message>
</context>
<context>
    <name>csis::shell::Navigator</name>
    <message>
        <source>&amp;Next problem</source>
        <translation>&amp;Nächstes Problem</translation>
    </message>
    <message>
        <source>&amp;Previous problem</source>
        <translation>&amp;Voriges Problem</translation>
    </message>
    <message>
        <source>&amp;Definition</source>
        <translation>&amp;Definition</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Zurück</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>&amp;Vor</translation>
    </message>
    <message>
        <source>No definition here</source>
        <translation>Hier ist keine Definition</translation>
    </message>
    <message>
        <source>No item here</source>
        <translation>Hier ist kein Eintrag</translation>
    </message>
    <message>
        <source>%1, by a template</source>
        <translation>%1, durch eine Vorlage</translation>
    </message>
    <message>
        <source>declared here</source>
        <translation>hier deklariert</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
</context>
<context>
    <name>csis::shell::Palette</name>
    <message>
        <source>Search commands, items or files</source>
        <translation>Befehle, Einträge oder Dateien suchen</translation>
    </message>
    <message>
        <source>Matches</source>
        <translation>Treffer</translation>
    </message>
    <message>
        <source>not available now</source>
        <translation>derzeit nicht verfügbar</translation>
    </message>
</context>
<context>
    <name>csis::shell::PlaceList</name>
    <message numerus="yes">
        <source>%1 · %n place(s)</source>
        <translation>
            <numerusform>%1 · %n Stelle</numerusform>
            <numerusform>%1 · %n Stellen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>csis::shell::PlanOnSave</name>
    <message>
        <source>Plan on save</source>
        <translation>Beim Speichern planen</translation>
    </message>
    <message>
        <source>Save to see OpenTofu&apos;s plan and the gate&apos;s result here.</source>
        <translation>Speichern Sie, um hier den Plan von OpenTofu und das Ergebnis des Gates zu sehen.</translation>
    </message>
    <message>
        <source>When this is on, each save reads your AWS account and state. Nothing is changed.</source>
        <translation>Wenn dies eingeschaltet ist, liest jedes Speichern Ihr AWS-Konto und den Zustand. Es wird nichts geändert.</translation>
    </message>
    <message>
        <source>Fix the errors and save to get a plan.</source>
        <translation>Beheben Sie die Fehler und speichern Sie, um einen Plan zu erhalten.</translation>
    </message>
</context>
<context>
    <name>csis::shell::PreferencesUi</name>
    <message>
        <source>Show &amp;spaces and tabs</source>
        <translation>&amp;Leerzeichen und Tabulatoren zeigen</translation>
    </message>
    <message>
        <source>&amp;Settings…</source>
        <translation>&amp;Einstellungen …</translation>
    </message>
    <message>
        <source>&amp;Keyboard…</source>
        <translation>&amp;Tastatur …</translation>
    </message>
    <message>
        <source>&amp;Environment check</source>
        <translation>&amp;Umgebung prüfen</translation>
    </message>
    <message>
        <source>System theme</source>
        <translation>Systemdesign</translation>
    </message>
    <message>
        <source>Light theme</source>
        <translation>Helles Design</translation>
    </message>
    <message>
        <source>Dark theme</source>
        <translation>Dunkles Design</translation>
    </message>
    <message>
        <source>Settings…</source>
        <translation>Einstellungen …</translation>
    </message>
    <message>
        <source>Settings: %1</source>
        <translation>Einstellungen: %1</translation>
    </message>
</context>
<context>
    <name>csis::shell::ProjectWizard</name>
    <message>
        <source>New project</source>
        <translation>Neues Projekt</translation>
    </message>
    <message>
        <source>the profile&apos;s region</source>
        <translation>die Region des Profils</translation>
    </message>
    <message>
        <source>the default VPC</source>
        <translation>die Standard-VPC</translation>
    </message>
    <message>
        <source>Step 1 of 2: AWS account</source>
        <translation>Schritt 1 von 2: AWS-Konto</translation>
    </message>
    <message>
        <source>Studio reads the account, VPC and subnets of an AWS profile. Nothing is created in the account.</source>
        <translation>Studio liest Konto, VPC und Subnetze eines AWS-Profils. Im Konto wird nichts erstellt.</translation>
    </message>
    <message>
        <source>&amp;Region</source>
        <translation>&amp;Region</translation>
    </message>
    <message>
        <source>&amp;VPC</source>
        <translation>&amp;VPC</translation>
    </message>
    <message>
        <source>a new or empty directory</source>
        <translation>ein neues oder leeres Verzeichnis</translation>
    </message>
    <message>
        <source>optional: the first user&apos;s login name</source>
        <translation>optional: Anmeldename des ersten Benutzers</translation>
    </message>
    <message>
        <source>optional: a file ending in .pub</source>
        <translation>optional: eine Datei mit der Endung .pub</translation>
    </message>
    <message>
        <source>Step 2 of 2: Project</source>
        <translation>Schritt 2 von 2: Projekt</translation>
    </message>
    <message>
        <source>&amp;Directory</source>
        <translation>V&amp;erzeichnis</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Benutzer</translation>
    </message>
    <message>
        <source>SSH &amp;key</source>
        <translation>&amp;SSH-Schlüssel</translation>
    </message>
    <message>
        <source>Public keys (*.pub)</source>
        <translation>Öffentliche Schlüssel (*.pub)</translation>
    </message>
    <message>
        <source>Reading the account</source>
        <translation>Konto wird gelesen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Browse…</source>
        <translation>Durchsuchen …</translation>
    </message>
    <message>
        <source>Found account %1 and %2, with subnets in %3.</source>
        <translation>Konto %1 und %2 gefunden, mit Subnetzen in %3.</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Create project</source>
        <translation>Projekt erstellen</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>One file: an instance and a volume, with local state</source>
        <translation>Eine Datei: eine Instanz und ein Volume, mit lokalem State</translation>
    </message>
    <message>
        <source>For a team: several files, with state in S3</source>
        <translation>Für ein Team: mehrere Dateien, mit State in S3</translation>
    </message>
    <message>
        <source>Temp&amp;late</source>
        <translation>Vor&amp;lage</translation>
    </message>
    <message>
        <source>No account yet: try the project in a sandbox on this computer</source>
        <translation>Noch kein Konto: das Projekt in einer Sandbox auf diesem Computer ausprobieren</translation>
    </message>
    <message>
        <source>Use an AWS profile</source>
        <translation>Ein AWS-Profil verwenden</translation>
    </message>
    <message>
        <source>Sign in to AWS…</source>
        <translation>Bei AWS anmelden…</translation>
    </message>
    <message>
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message>
        <source>Region</source>
        <translation>Region</translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>Verzeichnis</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>SSH key</source>
        <translation>SSH-Schlüssel</translation>
    </message>
    <message>
        <source>You can add an account later, under Project &gt; Account and region.</source>
        <translation>Sie können später unter Projekt &gt; Konto und Region ein Konto angeben.</translation>
    </message>
    <message>
        <source>Account and region</source>
        <translation>Konto und Region</translation>
    </message>
</context>
<context>
    <name>csis::shell::QuickFixes</name>
    <message>
        <source>Replace instance %1…</source>
        <translation>Instanz %1 ersetzen …</translation>
    </message>
    <message>
        <source>Migrate the state of %1…</source>
        <translation>Zustand von %1 migrieren …</translation>
    </message>
    <message>
        <source>Nothing was edited: the file has changed since this fix was offered. Choose it again.</source>
        <translation>Nichts wurde bearbeitet: Die Datei wurde geändert, seit diese Korrektur angeboten wurde. Wählen Sie sie erneut.</translation>
    </message>
</context>
<context>
    <name>csis::shell::ReferencesView</name>
    <message>
        <source>Find references</source>
        <translation>Verweise finden</translation>
    </message>
    <message>
        <source>Nothing refers to %1</source>
        <translation>Nichts verweist auf %1</translation>
    </message>
    <message numerus="yes">
        <source>%n place(s) refer to %1</source>
        <translation>
            <numerusform>%n Stelle verweist auf %1</numerusform>
            <numerusform>%n Stellen verweisen auf %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Press Shift+F12 on an item to list every reference to it.</source>
        <translation>Umschalt+F12 auf einem Eintrag listet alle Verweise darauf auf.</translation>
    </message>
    <message>
        <source>References</source>
        <translation>Verweise</translation>
    </message>
</context>
<context>
    <name>csis::shell::ResourceOperations</name>
    <message>
        <source>Verify instance %1</source>
        <translation>Instanz %1 überprüfen</translation>
    </message>
    <message>
        <source>Sandbox instances do not boot, so this check is simulated. It does not count toward a release.</source>
        <translation>Sandbox-Instanzen starten nicht, daher ist diese Prüfung simuliert. Sie zählt nicht für eine Freigabe.</translation>
    </message>
    <message>
        <source>Checks that the instance booted the expected build and finished its launch script.</source>
        <translation>Prüft, ob die Instanz den erwarteten Build gestartet und ihr Startskript abgeschlossen hat.</translation>
    </message>
    <message>
        <source>There is no other storage to attach to %1.</source>
        <translation>Es gibt keinen weiteren Speicher, der sich an %1 anhängen lässt.</translation>
    </message>
    <message>
        <source>Cannot attach %1 to %2: it is already attached, or one of them is no longer declared.</source>
        <translation>%1 lässt sich nicht an %2 anhängen: Die Anbindung besteht bereits, oder einer der Einträge ist nicht mehr deklariert.</translation>
    </message>
    <message>
        <source>Attach a storage to %1</source>
        <translation>Speicher an %1 anhängen</translation>
    </message>
    <message>
        <source>The instance mounts the storage when it first boots.</source>
        <translation>Die Instanz hängt den Speicher beim ersten Start ein.</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Mount point</source>
        <translation>Einhängepunkt</translation>
    </message>
    <message>
        <source>attach %1 to %2</source>
        <translation>%1 an %2 anhängen</translation>
    </message>
    <message>
        <source>Attach</source>
        <translation>Anhängen</translation>
    </message>
    <message>
        <source>Keep instance %1</source>
        <translation>Instanz %1 behalten</translation>
    </message>
    <message>
        <source>Removes the mark that makes the next apply replace this instance.</source>
        <translation>Hebt die Vormerkung auf, diese Instanz beim nächsten Anwenden zu ersetzen.</translation>
    </message>
    <message>
        <source>Keep the instance</source>
        <translation>Instanz behalten</translation>
    </message>
    <message>
        <source>Replace instance %1</source>
        <translation>Instanz %1 ersetzen</translation>
    </message>
    <message>
        <source>The next apply terminates the instance and launches a new one from the same image. Its root volume is lost; its storages are kept. You review the plan first.</source>
        <translation>Das nächste Anwenden löscht die Instanz und startet eine neue aus demselben Image. Ihr Root-Volume geht verloren; ihre Speicher bleiben erhalten. Sie prüfen den Plan vorher.</translation>
    </message>
    <message>
        <source>Mark for replacement</source>
        <translation>Zum Ersetzen vormerken</translation>
    </message>
    <message>
        <source>%1 is no longer being detached from %2. Plan again.</source>
        <translation>%1 wird nicht mehr von %2 getrennt. Planen Sie erneut.</translation>
    </message>
    <message>
        <source>Confirm that %1 is unmounted</source>
        <translation>Bestätigen, dass %1 ausgehängt ist</translation>
    </message>
    <message>
        <source>Confirm only if %1 is stopped or you unmounted %2 yourself. Detaching a mounted volume can corrupt its data. Afterwards, plan again.</source>
        <translation>Bestätigen Sie nur, wenn %1 gestoppt ist oder Sie %2 selbst ausgehängt haben. Das Trennen eines eingehängten Volumes kann seine Daten beschädigen. Planen Sie danach erneut.</translation>
    </message>
    <message>
        <source>It is unmounted</source>
        <translation>Ist ausgehängt</translation>
    </message>
    <message>
        <source>Detach a storage from %1</source>
        <translation>Einen Speicher von %1 abhängen</translation>
    </message>
    <message>
        <source>Removes the mount from the YAML. The next apply unmounts and detaches the storage, and keeps its data.</source>
        <translation>Entfernt die Anbindung aus dem YAML. Das nächste Anwenden hängt den Speicher aus und trennt ihn; seine Daten bleiben erhalten.</translation>
    </message>
    <message>
        <source>detach %1 from %2</source>
        <translation>%1 von %2 abhängen</translation>
    </message>
    <message>
        <source>Detach %1</source>
        <translation>%1 abhängen</translation>
    </message>
    <message>
        <source>The next apply detaches the storage from %1.</source>
        <translation>Das nächste Anwenden trennt den Speicher von %1.</translation>
    </message>
    <message>
        <source>Archive %1</source>
        <translation>%1 archivieren</translation>
    </message>
    <message>
        <source>Restore %1</source>
        <translation>%1 wiederherstellen</translation>
    </message>
    <message>
        <source>Archiving takes two runs because the storage is still mounted by %1. This step removes the mounts. Apply it, then choose Archive again.</source>
        <translation>Das Archivieren braucht zwei Läufe, weil der Speicher noch auf %1 eingehängt ist. Dieser Schritt entfernt die Anbindungen. Wenden Sie ihn an und wählen Sie dann erneut „Archivieren“.</translation>
    </message>
    <message>
        <source>The next apply takes a snapshot and then deletes the volume. Restore re-creates it from the snapshot.</source>
        <translation>Das nächste Anwenden erstellt einen Snapshot und löscht dann das Volume. „Wiederherstellen“ erstellt es aus dem Snapshot neu.</translation>
    </message>
    <message>
        <source>The next apply re-creates the volume from its snapshot and then deletes the snapshot.</source>
        <translation>Das nächste Anwenden erstellt das Volume aus seinem Snapshot neu und löscht dann den Snapshot.</translation>
    </message>
    <message>
        <source>detach %1</source>
        <translation>%1 abhängen</translation>
    </message>
    <message>
        <source>Detach first</source>
        <translation>Erst abhängen</translation>
    </message>
    <message>
        <source>archive %1</source>
        <translation>%1 archivieren</translation>
    </message>
    <message>
        <source>restore %1</source>
        <translation>%1 wiederherstellen</translation>
    </message>
    <message>
        <source>Archive</source>
        <translation>Archivieren</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message>
        <source>The next apply detaches %1.</source>
        <translation>Das nächste Anwenden trennt %1.</translation>
    </message>
    <message>
        <source>The next apply changes the state of %1.</source>
        <translation>Das nächste Anwenden ändert den Zustand von %1.</translation>
    </message>
    <message>
        <source>Upgrade %1 to another build</source>
        <translation>%1 auf einen anderen Build aktualisieren</translation>
    </message>
    <message>
        <source>Forget %1</source>
        <translation>%1 vergessen</translation>
    </message>
    <message>
        <source>Pins the instance to that build. The next apply terminates it and launches a new one; its storages are kept.</source>
        <translation>Legt die Instanz auf diesen Build fest. Das nächste Anwenden löscht sie und startet eine neue; ihre Speicher bleiben erhalten.</translation>
    </message>
    <message>
        <source>Removes an instance that no longer exists from the meta-state. If it still exists, apply instead to terminate it.</source>
        <translation>Entfernt eine nicht mehr vorhandene Instanz aus dem Meta-Zustand. Existiert sie noch, löschen Sie sie stattdessen durch Anwenden.</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>Build</translation>
    </message>
    <message>
        <source>Newest first</source>
        <translation>Neueste zuerst</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Forget</source>
        <translation>Vergessen</translation>
    </message>
    <message>
        <source>Nothing was edited: the file has changed or is read-only. Check the updated preview and try again.</source>
        <translation>Nichts wurde bearbeitet: Die Datei wurde geändert oder ist schreibgeschützt. Prüfen Sie die neue Vorschau und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>The next apply mounts the storage on the running instance.</source>
        <translation>Das nächste Anwenden hängt den Speicher auf der laufenden Instanz ein.</translation>
    </message>
    <message>
        <source>Let group %1 use this storage</source>
        <translation>Gruppe %1 diesen Speicher verwenden lassen</translation>
    </message>
    <message>
        <source>Attach to an instance…</source>
        <translation>An eine Instanz anhängen …</translation>
    </message>
    <message>
        <source>There is no other instance to attach %1 to.</source>
        <translation>Es gibt keine weitere Instanz, an die sich %1 anhängen lässt.</translation>
    </message>
    <message>
        <source>Attach %1 to an instance</source>
        <translation>%1 an eine Instanz anhängen</translation>
    </message>
    <message>
        <source>Mount on</source>
        <translation>Einbinden auf</translation>
    </message>
    <message>
        <source>Move instance %1</source>
        <translation>Instanz %1 verschieben</translation>
    </message>
    <message>
        <source>Stops the instance now, and takes snapshots of its volumes. The next apply re-creates both in the new zone. Its root volume does not move, and that zone may have no capacity either.</source>
        <translation>Stoppt die Instanz jetzt und erstellt Snapshots ihrer Volumes. Das nächste Anwenden erstellt beide in der neuen Zone neu. Ihr Root-Volume zieht nicht mit um, und auch dieser Zone kann Kapazität fehlen.</translation>
    </message>
    <message>
        <source>Stop and prepare the move</source>
        <translation>Stoppen und Verschieben vorbereiten</translation>
    </message>
    <message>
        <source>Availability zone</source>
        <translation>Availability Zone</translation>
    </message>
    <message>
        <source>This instance is deployed. Without live updates, it must be replaced to get the new mount.</source>
        <translation>Diese Instanz ist bereitgestellt. Ohne Live-Updates muss sie ersetzt werden, um den Speicher einzuhängen.</translation>
    </message>
    <message>
        <source>This starts the instance now.</source>
        <translation>Dies startet die Instanz sofort.</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>%1 is running.</source>
        <translation>%1 läuft.</translation>
    </message>
    <message>
        <source>This edits the project&apos;s files. Nothing changes in AWS until you apply.</source>
        <translation>Dies ändert die Dateien des Projekts. In AWS ändert sich erst beim Anwenden etwas.</translation>
    </message>
    <message>
        <source>Edit the project</source>
        <translation>Projekt ändern</translation>
    </message>
    <message>
        <source>The project is ready for a new plan.</source>
        <translation>Das Projekt ist bereit für einen neuen Plan.</translation>
    </message>
    <message>
        <source>After the next apply, %1 is in the zone that you chose. Do not start it before that.</source>
        <translation>Nach dem nächsten Anwenden ist %1 in der gewählten Zone. Starten Sie die Instanz vorher nicht.</translation>
    </message>
    <message>
        <source>%1 stays in %2. It is still stopped, and the snapshots are kept.</source>
        <translation>%1 bleibt in %2. Die Instanz ist noch gestoppt, und die Snapshots bleiben erhalten.</translation>
    </message>
    <message>
        <source>%1 is no longer marked for replacement.</source>
        <translation>%1 ist nicht mehr zum Ersetzen vorgemerkt.</translation>
    </message>
    <message>
        <source>The next apply replaces %1.</source>
        <translation>Das nächste Anwenden ersetzt %1.</translation>
    </message>
</context>
<context>
    <name>csis::shell::ReviewOffer</name>
    <message>
        <source>Review</source>
        <translation>Prüfung</translation>
    </message>
    <message>
        <source>Take back</source>
        <translation>Zurücknehmen</translation>
    </message>
    <message>
        <source>take back</source>
        <translation>zurücknehmen</translation>
    </message>
    <message>
        <source>Nothing was taken back, because the file has been edited since. Revert the change in the editor.</source>
        <translation>Nichts wurde zurückgenommen, weil die Datei inzwischen bearbeitet wurde. Machen Sie die Änderung im Editor rückgängig.</translation>
    </message>
    <message>
        <source>The change is taken back.</source>
        <translation>Die Änderung ist zurückgenommen.</translation>
    </message>
</context>
<context>
    <name>csis::shell::RowCommands</name>
    <message>
        <source>Select one or more stopped instances.</source>
        <translation>Wählen Sie mindestens eine gestoppte Instanz aus.</translation>
    </message>
    <message>
        <source>Start instances</source>
        <translation>Instanzen starten</translation>
    </message>
    <message>
        <source>Starts %1.</source>
        <translation>Startet %1.</translation>
    </message>
    <message>
        <source>Select one or more running instances.</source>
        <translation>Wählen Sie mindestens eine laufende Instanz aus.</translation>
    </message>
    <message>
        <source>Stop instances</source>
        <translation>Instanzen stoppen</translation>
    </message>
    <message>
        <source>Instances in the sandbox are simulated, so there is nothing to log in to.</source>
        <translation>Instanzen in der Sandbox sind simuliert, daher ist keine Anmeldung möglich.</translation>
    </message>
    <message>
        <source>Select one running instance.</source>
        <translation>Wählen Sie eine laufende Instanz aus.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>None: a Systems Manager shell</source>
        <translation>Keiner: eine Systems-Manager-Shell</translation>
    </message>
    <message>
        <source>Connect to %1</source>
        <translation>Mit %1 verbinden</translation>
    </message>
    <message>
        <source>Opens a terminal. Logging in as a user requires that user&apos;s SSH key.</source>
        <translation>Öffnet ein Terminal. Die Anmeldung als Benutzer erfordert dessen SSH-Schlüssel.</translation>
    </message>
    <message>
        <source>Open terminal</source>
        <translation>Terminal öffnen</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Forward a port of %1</source>
        <translation>Einen Port von %1 weiterleiten</translation>
    </message>
    <message>
        <source>Opens a terminal and logs in with the user&apos;s SSH key. The port is available on localhost until you log out.</source>
        <translation>Öffnet ein Terminal und meldet sich mit dem SSH-Schlüssel des Benutzers an. Der Port ist bis zur Abmeldung auf localhost erreichbar.</translation>
    </message>
    <message>
        <source>Select one or more EBS volumes.</source>
        <translation>Wählen Sie mindestens ein EBS-Volume aus.</translation>
    </message>
    <message>
        <source>Snapshot volumes</source>
        <translation>Snapshots von Volumes erstellen</translation>
    </message>
    <message>
        <source>Takes a snapshot of %1. Snapshots are billed until you delete them.</source>
        <translation>Erstellt einen Snapshot von %1. Snapshots werden berechnet, bis Sie sie löschen.</translation>
    </message>
    <message>
        <source>Take snapshot</source>
        <translation>Snapshot erstellen</translation>
    </message>
    <message>
        <source>Select one EBS volume that has a snapshot.</source>
        <translation>Wählen Sie ein EBS-Volume aus, das einen Snapshot hat.</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>New storage</source>
        <translation>Neuer Speicher</translation>
    </message>
    <message>
        <source>Restore a snapshot of %1</source>
        <translation>Einen Snapshot von %1 wiederherstellen</translation>
    </message>
    <message>
        <source>Declares a new storage, which the next apply creates from the snapshot. The original volume is not changed.</source>
        <translation>Deklariert einen neuen Speicher, den das nächste Anwenden aus dem Snapshot erstellt. Das ursprüngliche Volume wird nicht geändert.</translation>
    </message>
    <message>
        <source>Declare storage</source>
        <translation>Speicher deklarieren</translation>
    </message>
    <message>
        <source>The next apply restores the snapshot.</source>
        <translation>Das nächste Anwenden stellt den Snapshot wieder her.</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>A volume ID, a file system ID or a bucket name</source>
        <translation>Eine Volume-ID, eine Dateisystem-ID oder ein Bucket-Name</translation>
    </message>
    <message>
        <source>Import a storage</source>
        <translation>Einen Speicher importieren</translation>
    </message>
    <message>
        <source>Uses an existing volume, file system or bucket for a storage that is declared but not deployed. Nothing changes in AWS until you apply.</source>
        <translation>Verwendet ein vorhandenes Volume, Dateisystem oder einen Bucket für einen Speicher, der deklariert, aber nicht bereitgestellt ist. In AWS ändert sich erst beim Anwenden etwas.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>The next apply imports the storage.</source>
        <translation>Das nächste Anwenden importiert den Speicher.</translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>Privater Schlüssel</translation>
    </message>
    <message>
        <source>what SSH finds by itself</source>
        <translation>was SSH selbst findet</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>%1 neu starten</translation>
    </message>
    <message>
        <source>This ends all sessions and programs there.</source>
        <translation>Das beendet dort alle Sitzungen und Programme.</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Neu starten</translation>
    </message>
    <message>
        <source>restarting…</source>
        <translation>startet neu…</translation>
    </message>
    <message>
        <source>Show the boot messages of %1</source>
        <translation>Startmeldungen von %1 zeigen</translation>
    </message>
    <message>
        <source>What the instance printed on its console.</source>
        <translation>Was die Instanz auf ihrer Konsole ausgegeben hat.</translation>
    </message>
    <message>
        <source>starting…</source>
        <translation>startet …</translation>
    </message>
    <message>
        <source>stopping…</source>
        <translation>stoppt…</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>a shell</source>
        <translation>eine Shell</translation>
    </message>
    <message>
        <source>8888, or LOCAL:PORT; separate several with commas</source>
        <translation>8888 oder LOKAL:PORT; mehrere durch Kommas trennen</translation>
    </message>
    <message>
        <source>taking a snapshot…</source>
        <translation>erstellt einen Snapshot…</translation>
    </message>
    <message>
        <source>First add a storage on the Edit page.</source>
        <translation>Fügen Sie zuerst auf der Seite „Bearbeiten“ einen Speicher hinzu.</translation>
    </message>
    <message>
        <source>Roll back %1</source>
        <translation>%1 zurücksetzen</translation>
    </message>
    <message>
        <source>The next apply takes a snapshot of the current data, and then replaces it with that of the chosen snapshot. This ends the programs that use the storage.</source>
        <translation>Das nächste Anwenden sichert die aktuellen Daten in einem Snapshot und ersetzt sie dann durch die des gewählten Snapshots. Programme, die den Speicher verwenden, werden dabei beendet.</translation>
    </message>
    <message>
        <source>Request rollback</source>
        <translation>Zurücksetzen anfordern</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Stop…</source>
        <translation>Stoppen …</translation>
    </message>
    <message>
        <source>Connect…</source>
        <translation>Verbinden …</translation>
    </message>
    <message>
        <source>Forward a port…</source>
        <translation>Port weiterleiten …</translation>
    </message>
    <message>
        <source>Snapshot…</source>
        <translation>Snapshot …</translation>
    </message>
    <message>
        <source>Restore a snapshot…</source>
        <translation>Wiederherstellen …</translation>
    </message>
    <message>
        <source>Roll back…</source>
        <translation>Zurücksetzen…</translation>
    </message>
    <message>
        <source>Stops %1. This ends all sessions and programs there. Nothing is deleted, and volumes are still billed.</source>
        <translation>Stoppt %1. Das beendet dort alle Sitzungen und Programme. Nichts wird gelöscht, und Volumes werden weiter berechnet.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stoppen</translation>
    </message>
    <message>
        <source>The next apply rolls back %1.</source>
        <translation>Das nächste Anwenden setzt %1 zurück.</translation>
    </message>
</context>
<context>
    <name>csis::shell::RunOptionsButton</name>
    <message>
        <source>Commit generated files and meta-state after cloud runs</source>
        <translation>Erzeugte Dateien und Meta-Zustand nach Cloud-Läufen committen</translation>
    </message>
    <message>
        <source>Add overlay…</source>
        <translation>Overlay hinzufügen …</translation>
    </message>
    <message>
        <source>All runtimes</source>
        <translation>Alle Laufzeiten</translation>
    </message>
    <message>
        <source>Only runtime %1</source>
        <translation>Nur Laufzeit %1</translation>
    </message>
    <message>
        <source>Overlay %1</source>
        <translation>Overlay %1</translation>
    </message>
    <message>
        <source>commit</source>
        <translation>Commit</translation>
    </message>
    <message>
        <source>overlay</source>
        <translation>Overlay</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>Options: %1</source>
        <translation>Optionen: %1</translation>
    </message>
</context>
<context>
    <name>csis::shell::RunsPage</name>
    <message>
        <source>Latest plan: %1</source>
        <translation>Letzter Plan: %1</translation>
    </message>
    <message>
        <source>%1 changed outside this project.</source>
        <translation>%1 wurde außerhalb dieses Projekts geändert.</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Prüfung</translation>
    </message>
    <message>
        <source>&amp;Dry run</source>
        <translation>&amp;Probelauf</translation>
    </message>
    <message>
        <source>&amp;Plan</source>
        <translation>P&amp;lanen</translation>
    </message>
    <message>
        <source>Set &amp;up a run</source>
        <translation>Lauf &amp;einrichten</translation>
    </message>
    <message>
        <source>Target: &amp;sandbox</source>
        <translation>Ziel: &amp;Sandbox</translation>
    </message>
    <message>
        <source>Target: &amp;cloud</source>
        <translation>Ziel: &amp;Cloud</translation>
    </message>
    <message>
        <source>A plan is waiting for your approval.</source>
        <translation>Ein Plan wartet auf Ihre Genehmigung.</translation>
    </message>
    <message>
        <source>Run result: %1.</source>
        <translation>Ergebnis des Laufs: %1.</translation>
    </message>
    <message>
        <source>Migrate state</source>
        <translation>Zustand migrieren</translation>
    </message>
    <message>
        <source>This backs up the state of %1 and copies it to the new backend. The move is recorded only if a plan there shows no changes.</source>
        <translation>Sichert den Zustand von %1 und kopiert ihn in das neue Backend. Die Migration wird nur erfasst, wenn ein Plan dort keine Änderungen zeigt.</translation>
    </message>
    <message>
        <source>This is an earlier run. Plan again to see what would change now.</source>
        <translation>Dies ist ein früherer Lauf. Planen Sie erneut, um zu sehen, was sich jetzt ändern würde.</translation>
    </message>
    <message>
        <source>The configuration changed after this plan was made. Plan again to include your edits.</source>
        <translation>Die Konfiguration wurde nach diesem Plan geändert. Planen Sie erneut, um Ihre Änderungen einzubeziehen.</translation>
    </message>
    <message>
        <source>This moves %1 into or out of stateless mode. Only ownership tags change, and you review the plan first.</source>
        <translation>Dies schaltet den zustandslosen Modus für %1 ein oder aus. Nur Besitz-Tags ändern sich, und Sie prüfen zuvor den Plan.</translation>
    </message>
    <message>
        <source>Prepare the AWS account…</source>
        <translation>AWS-Konto vorbereiten…</translation>
    </message>
    <message>
        <source>Force stop</source>
        <translation>Stopp erzwingen</translation>
    </message>
    <message>
        <source>The run is already stopping. Forcing it can lose state and leave it locked.</source>
        <translation>Der Lauf wird bereits gestoppt. Ein erzwungener Stopp kann Zustand verlieren und ihn gesperrt lassen.</translation>
    </message>
    <message>
        <source>Force &amp;stop…</source>
        <translation>&amp;Stopp erzwingen…</translation>
    </message>
    <message>
        <source>Apply releases and retention…</source>
        <translation>Freigaben und Aufbewahrung anwenden…</translation>
    </message>
    <message>
        <source>Upgrade the providers and plan</source>
        <translation>Provider aktualisieren und planen</translation>
    </message>
    <message>
        <source>apply failed</source>
        <translation>Anwenden fehlgeschlagen</translation>
    </message>
    <message>
        <source>The run ended before it reached the AWS account. If your session has expired, sign in.</source>
        <translation>Der Lauf endete, bevor er das AWS-Konto erreichte. Melden Sie sich an, falls Ihre Sitzung abgelaufen ist.</translation>
    </message>
    <message>
        <source>The total in the toolbar also has %1 for the account&apos;s SSM endpoints.</source>
        <translation>Die Summe in der Werkzeugleiste enthält außerdem %1 für die SSM-Endpunkte des Kontos.</translation>
    </message>
    <message>
        <source>&amp;Review</source>
        <translation>P&amp;rüfen</translation>
    </message>
    <message>
        <source>Saves, plans and opens the review. Nothing changes until you apply.</source>
        <translation>Speichert, plant und öffnet die Prüfung. Erst das Anwenden ändert etwas.</translation>
    </message>
    <message>
        <source>&amp;Stop the run</source>
        <translation>Lauf &amp;stoppen</translation>
    </message>
    <message>
        <source>Show the run</source>
        <translation>Lauf anzeigen</translation>
    </message>
    <message>
        <source>Fix the errors in the project first.</source>
        <translation>Beheben Sie zuerst die Fehler im Projekt.</translation>
    </message>
    <message>
        <source>The deletion has finished. State lists what is still billed.</source>
        <translation>Das Löschen ist beendet. „Zustand“ zeigt, was weiter berechnet wird.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Review %n change(s)</source>
        <translation>
            <numerusform>%n Änderung p&amp;rüfen</numerusform>
            <numerusform>%n Änderungen p&amp;rüfen</numerusform>
        </translation>
    </message>
    <message>
        <source>That changed only the account. The project&apos;s own changes are not applied yet.</source>
        <translation>Das hat nur das Konto geändert. Die Änderungen des Projekts selbst sind noch nicht angewendet.</translation>
    </message>
    <message>
        <source>Include at least one part of the project.</source>
        <translation>Wählen Sie mindestens einen Teil des Projekts.</translation>
    </message>
</context>
<context>
    <name>csis::shell::SavedPlanView</name>
    <message>
        <source>OpenTofu plans no changes.</source>
        <translation>OpenTofu plant keine Änderungen.</translation>
    </message>
    <message>
        <source>The gate allows the changes below. Choose Review to approve them.</source>
        <translation>Das Gate erlaubt die folgenden Änderungen. Wählen Sie „Prüfen“, um sie zu genehmigen.</translation>
    </message>
    <message>
        <source>This change would be blocked. Choose Review to see what you can do.</source>
        <translation>Diese Änderung würde blockiert. Wählen Sie „Prüfen“, um zu sehen, was Sie tun können.</translation>
    </message>
    <message>
        <source>The plan failed. Choose Review to see its log.</source>
        <translation>Der Plan ist fehlgeschlagen. Wählen Sie „Prüfen“, um sein Protokoll zu sehen.</translation>
    </message>
    <message>
        <source>Planning the saved files…</source>
        <translation>Die gespeicherten Dateien werden geplant …</translation>
    </message>
    <message>
        <source>The project has changed since this plan. Save to plan again.</source>
        <translation>Das Projekt hat sich seit diesem Plan geändert. Speichern Sie, um erneut zu planen.</translation>
    </message>
    <message>
        <source>Plan of the saved files</source>
        <translation>Plan der gespeicherten Dateien</translation>
    </message>
</context>
<context>
    <name>csis::shell::SecretEditing</name>
    <message>
        <source>Encr&amp;ypt this value</source>
        <translation>Diesen Wert &amp;verschlüsseln</translation>
    </message>
    <message>
        <source>Put the cursor on the value to encrypt.</source>
        <translation>Setzen Sie den Cursor auf den zu verschlüsselnden Wert.</translation>
    </message>
    <message>
        <source>This value is already encrypted.</source>
        <translation>Dieser Wert ist bereits verschlüsselt.</translation>
    </message>
    <message>
        <source>encrypt %1</source>
        <translation>%1 verschlüsseln</translation>
    </message>
    <message>
        <source>Nothing was edited: the file has changed or is read-only.</source>
        <translation>Nichts wurde bearbeitet: Die Datei wurde geändert oder ist schreibgeschützt.</translation>
    </message>
    <message>
        <source>%1 is encrypted. The undo history of all open files was cleared because it may contain the plaintext.</source>
        <translation>%1 ist verschlüsselt. Der Rückgängig-Verlauf aller offenen Dateien wurde gelöscht, weil er den Klartext enthalten kann.</translation>
    </message>
    <message>
        <source>The file on disk contains the plaintext until you save.</source>
        <translation>Die Datei enthält den Klartext, bis Sie speichern.</translation>
    </message>
    <message>
        <source>Nothing was edited. Fix the syntax error in %1 first.</source>
        <translation>Es wurde nichts geändert. Beheben Sie zuerst den Syntaxfehler in %1.</translation>
    </message>
</context>
<context>
    <name>csis::shell::ShareDialog</name>
    <message>
        <source>Share changes</source>
        <translation>Änderungen teilen</translation>
    </message>
    <message>
        <source>Commits the project with git, and sends it to an empty repository that your team can reach. Local states and decrypted files are left out.</source>
        <translation>Committet das Projekt mit git und sendet es an ein leeres Repository, das Ihr Team erreicht. Lokale Zustände und entschlüsselte Dateien bleiben außen vor.</translation>
    </message>
    <message>
        <source>Commits the configuration and meta-state together, and sends them to %1.</source>
        <translation>Committet Konfiguration und Meta-Zustand zusammen und sendet sie an %1.</translation>
    </message>
    <message>
        <source>its address; leave this empty to only commit</source>
        <translation>seine Adresse; leer lassen, um nur zu committen</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>Repository</translation>
    </message>
    <message>
        <source>Your name</source>
        <translation>Ihr Name</translation>
    </message>
    <message>
        <source>Your email</source>
        <translation>Ihre E-Mail</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Sharing</source>
        <translation>Teilen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Commit</source>
        <translation>Committen</translation>
    </message>
    <message>
        <source>Share</source>
        <translation>Teilen</translation>
    </message>
</context>
<context>
    <name>csis::shell::SharedStateGuide</name>
    <message>
        <source>Enter the 12 digits of the account ID</source>
        <translation>Geben Sie die 12 Ziffern der Konto-ID ein</translation>
    </message>
    <message>
        <source>Move to shared state…</source>
        <translation>Auf gemeinsamen Zustand umstellen…</translation>
    </message>
    <message>
        <source>The state will be kept in S3. With the Cloud target, prepare the account to create the bucket.</source>
        <translation>Der Zustand liegt künftig in S3. Bereiten Sie mit dem Ziel Cloud das Konto vor, um den Bucket anzulegen.</translation>
    </message>
    <message>
        <source>Migrate the state…</source>
        <translation>Zustand migrieren…</translation>
    </message>
    <message>
        <source>To finish the move, prepare the account unless the bucket exists, and then migrate the state. The local state is kept as a backup.</source>
        <translation>Bereiten Sie zum Abschluss das Konto vor, falls der Bucket fehlt, und migrieren Sie dann den Zustand. Der lokale Zustand bleibt als Sicherung.</translation>
    </message>
    <message>
        <source>This project&apos;s state is shared already.</source>
        <translation>Der Zustand dieses Projekts ist bereits gemeinsam.</translation>
    </message>
    <message>
        <source>Add a state backend…</source>
        <translation>Zustands-Backend hinzufügen…</translation>
    </message>
    <message>
        <source>Add a state backend of the type s3, and make it the default in place of the local one. Then choose “Move to shared state” again.</source>
        <translation>Fügen Sie ein Zustands-Backend vom Typ s3 hinzu und machen Sie es anstelle des lokalen zum Standard. Wählen Sie dann erneut „Auf gemeinsamen Zustand umstellen“.</translation>
    </message>
    <message>
        <source>Move to shared state</source>
        <translation>Auf gemeinsamen Zustand umstellen</translation>
    </message>
    <message>
        <source>The state says which AWS resources belong to the project. It is on this computer only, so nobody else can apply. This moves it to an S3 bucket in your account.</source>
        <translation>Der Zustand sagt, welche AWS-Ressourcen zum Projekt gehören. Er liegt nur auf diesem Computer, daher kann niemand sonst anwenden. Dies verlegt ihn in einen S3-Bucket Ihres Kontos.</translation>
    </message>
    <message>
        <source>AWS account ID</source>
        <translation>AWS-Konto-ID</translation>
    </message>
    <message>
        <source>It is part of the bucket&apos;s name.</source>
        <translation>Sie ist Teil des Bucket-Namens.</translation>
    </message>
    <message>
        <source>share the state</source>
        <translation>Zustand teilen</translation>
    </message>
    <message>
        <source>Use S3</source>
        <translation>S3 verwenden</translation>
    </message>
</context>
<context>
    <name>csis::shell::SheetInput</name>
    <message>
        <source>%1 (default)</source>
        <translation>%1 (Vorgabe)</translation>
    </message>
    <message>
        <source>none; separate several with commas</source>
        <translation>keine; mehrere durch Kommas trennen</translation>
    </message>
    <message>
        <source>Paste the contents of a .pub file</source>
        <translation>Inhalt einer .pub-Datei einfügen</translation>
    </message>
    <message>
        <source>From a file…</source>
        <translation>Aus Datei…</translation>
    </message>
    <message>
        <source>Choose a declared item</source>
        <translation>Deklarierten Eintrag wählen</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>nicht gesetzt</translation>
    </message>
</context>
<context>
    <name>csis::shell::StatePage</name>
    <message>
        <source>Check for drift</source>
        <translation>Abweichungen suchen</translation>
    </message>
    <message>
        <source>Compares the meta-state with the resources in the account. No resource is changed.</source>
        <translation>Vergleicht den Meta-Zustand mit den Ressourcen im Konto. Keine Ressource wird geändert.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>Adds this project&apos;s images and storages that exist in the account but are missing from the meta-state. No resource is changed.</source>
        <translation>Erfasst Images und Speicher dieses Projekts, die im Konto existieren, aber im Meta-Zustand fehlen. Keine Ressource wird geändert.</translation>
    </message>
    <message>
        <source>Reset sandbox</source>
        <translation>Sandbox zurücksetzen</translation>
    </message>
    <message>
        <source>Deletes the sandbox&apos;s emulated resources, states and meta-state. Your configuration and your AWS account are not affected.</source>
        <translation>Löscht die emulierten Ressourcen, die Zustände und den Meta-Zustand der Sandbox. Ihre Konfiguration und Ihr AWS-Konto sind nicht betroffen.</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Move old sandbox records</source>
        <translation>Alte Sandbox-Einträge verschieben</translation>
    </message>
    <message>
        <source>Earlier versions wrote the results of sandbox runs to the real meta-state. This moves them to the sandbox. Nothing is deleted.</source>
        <translation>Frühere Versionen schrieben die Ergebnisse von Sandbox-Läufen in den echten Meta-Zustand. Sie werden in die Sandbox verschoben. Nichts wird gelöscht.</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>Verschieben</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Meta-state</source>
        <translation>Meta-Zustand</translation>
    </message>
    <message>
        <source>%1 target, recorded in %2meta-state/</source>
        <translation>Ziel %1, erfasst in %2meta-state/</translation>
    </message>
    <message>
        <source>Update meta-state</source>
        <translation>Meta-Zustand aktualisieren</translation>
    </message>
    <message>
        <source>Reads from the state backends what other checkouts and CI jobs have applied, and records it in the meta-state. No resource is changed.</source>
        <translation>Liest aus den Zustands-Backends, was andere Checkouts und CI-Jobs angewendet haben, und zeichnet es im Meta-Zustand auf. Keine Ressource wird geändert.</translation>
    </message>
    <message>
        <source>Import by tag</source>
        <translation>Nach Tag importieren</translation>
    </message>
    <message>
        <source>Images</source>
        <translation>Images</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Überblick</translation>
    </message>
    <message>
        <source>Start the sandbox</source>
        <translation>Sandbox starten</translation>
    </message>
    <message>
        <source>Starts the AWS emulator with the resources that it had.</source>
        <translation>Startet den AWS-Emulator mit seinen bisherigen Ressourcen.</translation>
    </message>
</context>
<context>
    <name>csis::shell::StateView</name>
    <message>
        <source>Storages</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Generation</source>
        <translation>Generation</translation>
    </message>
    <message>
        <source>Builder</source>
        <translation>Builder</translation>
    </message>
    <message>
        <source>Last run</source>
        <translation>Letzter Lauf</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>Instanzen</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>Image</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>Build</translation>
    </message>
    <message>
        <source>Machine type</source>
        <translation>Maschinentyp</translation>
    </message>
    <message>
        <source>Launched</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>Lifecycles</source>
        <translation>Lebenszyklen</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Recorded state</source>
        <translation>Verzeichneter Zustand</translation>
    </message>
    <message>
        <source>Nothing is recorded yet</source>
        <translation>Noch nichts verzeichnet</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>in Ordnung</translation>
    </message>
    <message>
        <source>Declared</source>
        <translation>Deklariert</translation>
    </message>
    <message>
        <source>not declared</source>
        <translation>nicht deklariert</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>History, newest first</source>
        <translation>Geschichte, Neuestes zuerst</translation>
    </message>
    <message>
        <source>As recorded</source>
        <translation>Wie aufgezeichnet</translation>
    </message>
    <message>
        <source>image</source>
        <translation>Image</translation>
    </message>
    <message>
        <source>Generations</source>
        <translation>Generationen</translation>
    </message>
    <message>
        <source>Generations, newest first</source>
        <translation>Generationen, neueste zuerst</translation>
    </message>
    <message>
        <source>Instance</source>
        <translation>Instanz</translation>
    </message>
    <message>
        <source>Pins</source>
        <translation>Festlegungen</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Was</translation>
    </message>
    <message>
        <source>To be replaced by</source>
        <translation>Wird ersetzt durch</translation>
    </message>
    <message>
        <source>%1: %2 %3 → %4</source>
        <translation>%1: %2 %3 → %4</translation>
    </message>
    <message>
        <source>instance</source>
        <translation>Instanz</translation>
    </message>
    <message>
        <source>Builds</source>
        <translation>Stände</translation>
    </message>
    <message>
        <source>Runtime</source>
        <translation>Laufzeit</translation>
    </message>
    <message>
        <source>any</source>
        <translation>jede</translation>
    </message>
    <message>
        <source>State locations</source>
        <translation>Orte der Zustände</translation>
    </message>
    <message>
        <source>Backend</source>
        <translation>Backend</translation>
    </message>
    <message>
        <source>Location</source>
        <translation>Ort</translation>
    </message>
    <message>
        <source>Migrations</source>
        <translation>Umzüge</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>dry run</source>
        <translation>Probelauf</translation>
    </message>
    <message>
        <source>real</source>
        <translation>echt</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>Verifications</source>
        <translation>Nachprüfungen</translation>
    </message>
    <message>
        <source>When</source>
        <translation>Wann</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source> or </source>
        <translation> oder </translation>
    </message>
    <message numerus="yes">
        <source> and %n more</source>
        <translation>
            <numerusform> und %n weiteres</numerusform>
            <numerusform> und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>changed outside: %1</source>
        <translation>außerhalb geändert: %1</translation>
    </message>
    <message>
        <source>This storage was destroyed. Only its history remains.</source>
        <translation>Dieser Speicher wurde gelöscht. Nur sein Verlauf bleibt.</translation>
    </message>
    <message>
        <source>It is no longer declared. The next apply removes it if the gate allows it. Declare it again to keep it.</source>
        <translation>Die Ressource ist nicht mehr deklariert. Das nächste Anwenden entfernt sie, wenn das Gate es erlaubt. Deklarieren Sie sie erneut, um sie zu behalten.</translation>
    </message>
    <message>
        <source>The next apply changes it from %1 to %2. Set `state: %1` to prevent that.</source>
        <translation>Das nächste Anwenden ändert den Zustand von %1 zu %2. `state: %1` verhindert das.</translation>
    </message>
    <message>
        <source>Its state matches the configuration. To change it, set `state:` to %1.</source>
        <translation>Der Zustand entspricht der Konfiguration. Zum Ändern setzen Sie `state:` auf %1.</translation>
    </message>
    <message>
        <source>%1: %2 → %3, generation %4</source>
        <translation>%1: %2 → %3, Generation %4</translation>
    </message>
    <message>
        <source>The Launch parameters tab lists any differences from the configuration.</source>
        <translation>Der Reiter „Startparameter“ zeigt Unterschiede zur Konfiguration.</translation>
    </message>
    <message>
        <source>Root module</source>
        <translation>Root-Modul</translation>
    </message>
    <message>
        <source>Failed checks</source>
        <translation>Fehlgeschlagene Prüfungen</translation>
    </message>
    <message>
        <source>%1 (simulated)</source>
        <translation>%1 (simuliert)</translation>
    </message>
    <message>
        <source>Show in YAML</source>
        <translation>In YAML anzeigen</translation>
    </message>
    <message>
        <source>Details of the selected row</source>
        <translation>Details der gewählten Zeile</translation>
    </message>
    <message>
        <source>Next steps</source>
        <translation>Nächste Schritte</translation>
    </message>
    <message>
        <source>Storages, instances and runs appear here after the first apply to this target.</source>
        <translation>Speicher, Instanzen und Läufe erscheinen hier nach dem ersten Anwenden auf dieses Ziel.</translation>
    </message>
    <message>
        <source>To compare these records with the account, choose Check for drift or run a plan.</source>
        <translation>Zum Vergleich dieser Einträge mit dem Konto wählen Sie „Abweichungen suchen“ oder erstellen einen Plan.</translation>
    </message>
    <message>
        <source>deleted: %1</source>
        <translation>gelöscht: %1</translation>
    </message>
    <message>
        <source>The latest plan found no drift in %1.</source>
        <translation>Der letzte Plan fand keine Abweichungen in %1.</translation>
    </message>
    <message>
        <source>The latest plan found drift: %1.</source>
        <translation>Der letzte Plan fand Abweichungen: %1.</translation>
    </message>
    <message>
        <source>The next apply renames it to %1 and keeps its data.</source>
        <translation>Das nächste Anwenden benennt es in %1 um und behält die Daten.</translation>
    </message>
    <message>
        <source>as %1</source>
        <translation>als %1</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>Ausstehende Änderungen</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>Eintrag</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>In effect</source>
        <translation>Wirksam</translation>
    </message>
</context>
<context>
    <name>csis::shell::StatusLine</name>
    <message>
        <source>Cursor position</source>
        <translation>Cursorposition</translation>
    </message>
    <message>
        <source>Encoding and line endings</source>
        <translation>Kodierung und Zeilenenden</translation>
    </message>
    <message>
        <source>Save status</source>
        <translation>Speicherstatus</translation>
    </message>
    <message>
        <source>Validation status</source>
        <translation>Validierungsstatus</translation>
    </message>
    <message>
        <source>Run status</source>
        <translation>Status des Laufs</translation>
    </message>
    <message>
        <source>mixed line endings</source>
        <translation>gemischte Zeilenenden</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>schreibgeschützt</translation>
    </message>
    <message>
        <source>not saved</source>
        <translation>nicht gespeichert</translation>
    </message>
    <message>
        <source>saved</source>
        <translation>gespeichert</translation>
    </message>
    <message>
        <source>validating…</source>
        <translation>prüft …</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) to get</source>
        <translation>
            <numerusform>%n Änderung zu holen</numerusform>
            <numerusform>%n Änderungen zu holen</numerusform>
        </translation>
    </message>
    <message>
        <source>not shared</source>
        <translation>nicht geteilt</translation>
    </message>
    <message>
        <source>changes to share</source>
        <translation>Änderungen zu teilen</translation>
    </message>
    <message>
        <source>all shared</source>
        <translation>alles geteilt</translation>
    </message>
    <message>
        <source>repository not reached</source>
        <translation>Repository nicht erreicht</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>gelöscht</translation>
    </message>
    <message>
        <source>Sharing</source>
        <translation>Teilen</translation>
    </message>
    <message>
        <source>News</source>
        <translation>Neuigkeiten</translation>
    </message>
</context>
<context>
    <name>csis::shell::TreeAssist</name>
    <message>
        <source>Template</source>
        <translation>Vorlage</translation>
    </message>
    <message>
        <source>evaluates to a string that contains an encrypted value</source>
        <translation>ergibt eine Zeichenkette mit einem verschlüsselten Wert</translation>
    </message>
    <message>
        <source>evaluates to: %1</source>
        <translation>ergibt: %1</translation>
    </message>
    <message>
        <source>from your environment: %1</source>
        <translation>aus Ihrer Umgebung: %1</translation>
    </message>
</context>
<context>
    <name>csis::shell::Welcome</name>
    <message>
        <source>Try the &amp;sandbox</source>
        <translation>Die &amp;Sandbox ausprobieren</translation>
    </message>
    <message>
        <source>Recent projects</source>
        <translation>Zuletzt geöffnete Projekte</translation>
    </message>
    <message>
        <source>&amp;Open project…</source>
        <translation>Projekt ö&amp;ffnen …</translation>
    </message>
    <message>
        <source>AWS instances and storage, described in YAML</source>
        <translation>AWS-Instanzen und Speicher, in YAML beschrieben</translation>
    </message>
    <message>
        <source>Edit with live validation, review every change before it is applied, and try it all in a local sandbox first.</source>
        <translation>Mit sofortiger Validierung bearbeiten, jede Änderung vor dem Anwenden prüfen und alles zuerst in einer lokalen Sandbox ausprobieren.</translation>
    </message>
    <message>
        <source>Opens a copy of the example project; its runs go to a sandbox on this computer</source>
        <translation>Öffnet eine Kopie des Beispielprojekts; seine Läufe verwenden eine Sandbox auf diesem Computer</translation>
    </message>
    <message>
        <source>&amp;New project…</source>
        <translation>&amp;Neues Projekt …</translation>
    </message>
</context>
<context>
    <name>csis::shell::Workspace</name>
    <message>
        <source>%1 is no longer declared.</source>
        <translation>%1 ist nicht mehr deklariert.</translation>
    </message>
    <message numerus="yes">
        <source>Edited %n file(s). One Undo reverts them all.</source>
        <translation>
            <numerusform>%n Datei bearbeitet. „Rückgängig“ nimmt das zurück.</numerusform>
            <numerusform>%n Dateien bearbeitet. Einmal „Rückgängig“ nimmt alles zurück.</numerusform>
        </translation>
    </message>
    <message>
        <source>Fix the errors in the project first.</source>
        <translation>Beheben Sie zuerst die Fehler im Projekt.</translation>
    </message>
    <message>
        <source>Showing the last readable version of the YAML</source>
        <translation>Angezeigt wird der letzte lesbare YAML-Stand</translation>
    </message>
</context>
<context>
    <name>csis::stateless</name>
    <message>
        <source>it has no tofu-address tag</source>
        <translation>das Tag tofu-address fehlt</translation>
    </message>
    <message>
        <source>its tofu-address tag is &apos;%1&apos;, but it is an %2</source>
        <translation>das Tag tofu-address lautet „%1“, der Typ ist aber %2</translation>
    </message>
    <message>
        <source>%1 %2 belongs to this estate, but its address is unknown: %3. Fix the tag, or remove the tofu-estate tag.</source>
        <translation>%1 %2 gehört zu diesem Bestand, die Adresse ist aber unbekannt: %3. Korrigieren Sie das Tag oder entfernen Sie das Tag tofu-estate.</translation>
    </message>
    <message>
        <source>%1 and %2 are both tagged as %3. Delete one, or remove its tofu-estate and tofu-address tags.</source>
        <translation>%1 und %2 sind beide als %3 markiert. Löschen Sie eine Ressource oder entfernen Sie ihre Tags tofu-estate und tofu-address.</translation>
    </message>
    <message>
        <source>%1: AWS lists %2, but the provider cannot find it. It was just deleted, or the provider uses another region or account.</source>
        <translation>%1: AWS listet %2 auf, der Provider findet die Ressource aber nicht. Sie wurde gerade gelöscht, oder er verwendet eine andere Region oder ein anderes Konto.</translation>
    </message>
    <message>
        <source>%1: cannot adopt %2 because it does not exist</source>
        <translation>%1: %2 existiert nicht und lässt sich nicht übernehmen</translation>
    </message>
    <message>
        <source>%1: adopting %2</source>
        <translation>%1: %2 wird übernommen</translation>
    </message>
    <message>
        <source>%1: %2 already exists and has no ownership tags. Use another name, or pass --adopt &apos;%1&apos;.</source>
        <translation>%1: %2 existiert bereits und hat keine Besitz-Tags. Verwenden Sie einen anderen Namen oder --adopt &apos;%1&apos;.</translation>
    </message>
    <message>
        <source>%1: %2 belongs to estate %3. Use another name.</source>
        <translation>%1: %2 gehört zu Bestand %3. Verwenden Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>%1: %2: %3</source>
        <translation>%1: %2: %3</translation>
    </message>
    <message>
        <source>%1: %2 is tagged as %3. If you renamed the block, add a moved block or run `stateless mv`.</source>
        <translation>%1: %2 ist als %3 markiert. Haben Sie den Block umbenannt, ergänzen Sie einen moved-Block oder führen Sie `stateless mv` aus.</translation>
    </message>
    <message>
        <source>%1 (%2) is not in the configuration and is kept</source>
        <translation>%1 (%2) steht nicht in der Konfiguration und bleibt erhalten</translation>
    </message>
    <message>
        <source>%1 is uploaded again because its content cannot be compared: %2</source>
        <translation>%1 wird erneut hochgeladen, weil sich der Inhalt nicht vergleichen lässt: %2</translation>
    </message>
    <message>
        <source>%1 is in %2, but its provider is for %3. Use a provider alias for %2.</source>
        <translation>%1 liegt in %2, der Provider gilt aber für %3. Verwenden Sie einen Provider-Alias für %2.</translation>
    </message>
    <message>
        <source>Discovery of %1 is untested. After applying, check that the next plan is empty.</source>
        <translation>Die Erkennung von %1 ist ungetestet. Prüfen Sie nach dem Anwenden, ob der nächste Plan leer ist.</translation>
    </message>
    <message>
        <source>Without --records, these stay in AWS unnoticed if you remove their blocks later: %1</source>
        <translation>Ohne --records bleiben diese Ressourcen unbemerkt in AWS, wenn Sie ihre Blöcke später entfernen: %1</translation>
    </message>
    <message>
        <source>Could not check for removed resources of these types: %1. First error: %2</source>
        <translation>Diese Typen ließen sich nicht auf entfernte Ressourcen prüfen: %1. Erster Fehler: %2</translation>
    </message>
    <message>
        <source>Cannot tell whether %1 exists: %2</source>
        <translation>Es lässt sich nicht feststellen, ob %1 existiert: %2</translation>
    </message>
    <message>
        <source>%1 and %2 both describe %3. Remove one of them.</source>
        <translation>%1 und %2 beschreiben beide %3. Entfernen Sie einen der Blöcke.</translation>
    </message>
    <message>
        <source> (if %1 is not yours, pass --foreign &apos;%1&apos;)</source>
        <translation> (gehört %1 nicht Ihnen, geben Sie --foreign &apos;%1&apos; an)</translation>
    </message>
    <message>
        <source>Ownership tags cannot be added to a file in JSON syntax; convert it to native syntax</source>
        <translation>In einer Datei mit JSON-Syntax lassen sich keine Besitz-Tags ergänzen; wandeln Sie sie in native Syntax um</translation>
    </message>
    <message>
        <source>An override file could replace the ownership tags; move the change into the original block</source>
        <translation>Eine Override-Datei könnte die Besitz-Tags ersetzen; verschieben Sie die Änderung in den ursprünglichen Block</translation>
    </message>
    <message>
        <source>If this block has instances: %1</source>
        <translation>Falls dieser Block Instanzen hat: %1</translation>
    </message>
    <message>
        <source>The variable name %1 is reserved; rename the variable</source>
        <translation>Der Variablenname %1 ist reserviert; benennen Sie die Variable um</translation>
    </message>
    <message>
        <source>There are more than %1 module calls or %2 levels; check for a module that calls itself</source>
        <translation>Es gibt mehr als %1 Modulaufrufe oder %2 Ebenen; prüfen Sie, ob ein Modul sich selbst aufruft</translation>
    </message>
    <message>
        <source>%1module.%2 is not installed and was not checked; run `tofu get` first, or `stateless plan`</source>
        <translation>%1module.%2 ist nicht installiert und wurde nicht geprüft; führen Sie zuerst `tofu get` oder `stateless plan` aus</translation>
    </message>
    <message>
        <source>This backend is ignored: stateless mode does not read or write state</source>
        <translation>Dieses Backend wird ignoriert: Der zustandslose Modus liest und schreibt keinen Zustand</translation>
    </message>
    <message>
        <source>Discovery does not use a provider configured in a child module; pass one from the root module with `providers`</source>
        <translation>Die Erkennung verwendet keinen in einem Untermodul konfigurierten Provider; übergeben Sie einen mit `providers` aus dem Root-Modul</translation>
    </message>
    <message>
        <source>The provider&apos;s region, profile or role is not known yet; it may depend on variables, locals and functions, but not on resources or data sources</source>
        <translation>Region, Profil oder Rolle des Providers sind noch unbekannt; sie dürfen von Variablen, lokalen Werten und Funktionen abhängen, nicht aber von Ressourcen oder Datenquellen</translation>
    </message>
    <message>
        <source>Discovery cannot use assume_role_with_web_identity; configure the role in an AWS profile or the environment</source>
        <translation>Die Erkennung kann assume_role_with_web_identity nicht verwenden; konfigurieren Sie die Rolle in einem AWS-Profil oder der Umgebung</translation>
    </message>
    <message>
        <source>This hides the ownership tags from the provider; remove the tofu- keys from ignore_tags</source>
        <translation>Das verbirgt die Besitz-Tags vor dem Provider; entfernen Sie die Schlüssel mit tofu- aus ignore_tags</translation>
    </message>
    <message>
        <source>Discovery does not read credentials from the provider block; use a profile or environment variables</source>
        <translation>Die Erkennung liest keine Zugangsdaten aus dem Provider-Block; verwenden Sie ein Profil oder Umgebungsvariablen</translation>
    </message>
    <message>
        <source>Discovery of %1 is untested; omit --strict to use it</source>
        <translation>Die Erkennung von %1 ist ungetestet; lassen Sie --strict weg, um sie zu verwenden</translation>
    </message>
    <message>
        <source>Removing %1 would go unnoticed; pass --records, or omit --strict</source>
        <translation>Das Entfernen von %1 bliebe unbemerkt; geben Sie --records an oder lassen Sie --strict weg</translation>
    </message>
    <message>
        <source>A resource is only discovered in its provider&apos;s region; for another region, use a provider alias</source>
        <translation>Eine Ressource wird nur in der Region ihres Providers erkannt; verwenden Sie für andere Regionen einen Provider-Alias</translation>
    </message>
    <message>
        <source>Depending on its value, `%1` needs --records</source>
        <translation>Je nach Wert braucht `%1` die Option --records</translation>
    </message>
    <message>
        <source>This would ignore changes to the ownership tags; list single keys, such as tags[&quot;Owner&quot;]</source>
        <translation>Das würde Änderungen der Besitz-Tags ignorieren; nennen Sie einzelne Schlüssel, etwa tags[&quot;Owner&quot;]</translation>
    </message>
    <message>
        <source>it is nested too deeply</source>
        <translation>zu tief verschachtelt</translation>
    </message>
    <message>
        <source>%1: the response is incomplete or has an unexpected format</source>
        <translation>%1: die Antwort ist unvollständig oder hat ein unerwartetes Format</translation>
    </message>
    <message>
        <source>Cannot read the response: %1</source>
        <translation>Die Antwort ist nicht lesbar: %1</translation>
    </message>
    <message>
        <source>%1: the response has too many pages</source>
        <translation>%1: die Antwort hat zu viele Seiten</translation>
    </message>
    <message>
        <source>%1: the key &apos;%2&apos; cannot be stored in a tag; use a key that is not empty and has no quotes, backslashes, brackets, &apos;$&apos;, &apos;%&apos; or control characters</source>
        <translation>%1: der Schlüssel „%2“ lässt sich nicht in einem Tag speichern; verwenden Sie einen nicht leeren Schlüssel ohne Anführungszeichen, Backslashes, Klammern, „$“, „%“ oder Steuerzeichen</translation>
    </message>
    <message>
        <source>%1: the address is longer than the %2 characters that fit in the tags; shorten names or keys</source>
        <translation>%1: die Adresse ist länger als die %2 Zeichen, die in die Tags passen; kürzen Sie Namen oder Schlüssel</translation>
    </message>
    <message>
        <source>the tag before %1 is missing</source>
        <translation>das Tag vor %1 fehlt</translation>
    </message>
    <message>
        <source>%1 is &apos;%2&apos;, which is not an address</source>
        <translation>%1 ist „%2“ und damit keine Adresse</translation>
    </message>
    <message>
        <source>%1 is &apos;%2&apos;, which is not a slot number</source>
        <translation>%1 ist „%2“ und damit keine Slot-Nummer</translation>
    </message>
    <message>
        <source>the plan cannot be read: %1</source>
        <translation>der Plan ist nicht lesbar: %1</translation>
    </message>
    <message>
        <source>Cannot read the outputs</source>
        <translation>Die Ausgaben sind nicht lesbar</translation>
    </message>
    <message>
        <source>This is not an unencrypted version 4 state. Create one with `tofu state pull`.</source>
        <translation>Dies ist kein unverschlüsselter Zustand der Version 4. Erstellen Sie einen mit `tofu state pull`.</translation>
    </message>
    <message>
        <source>%1/records.json in the record store is damaged, belongs to another estate or was written by a newer version. Restore it from a backup, or upgrade.</source>
        <translation>%1/records.json in der Datensatzablage ist beschädigt, gehört zu einem anderen Bestand oder stammt von einer neueren Version. Stellen Sie die Datei aus einer Sicherung wieder her oder aktualisieren Sie das Programm.</translation>
    </message>
    <message>
        <source>%1 has no tofu-slot tag, unlike other instances of its block. Tag it with an unused number.</source>
        <translation>%1 hat anders als andere Instanzen des Blocks kein Tag tofu-slot. Vergeben Sie eine freie Nummer.</translation>
    </message>
    <message>
        <source>%1 belongs to a block with `count` but has no index or slot. Add a tofu-slot tag.</source>
        <translation>%1 gehört zu einem Block mit `count`, hat aber weder Index noch Slot. Ergänzen Sie ein Tag tofu-slot.</translation>
    </message>
    <message>
        <source>%1 and %2 are both tagged with index %3. Delete one, or remove its ownership tags.</source>
        <translation>%1 und %2 sind beide mit Index %3 markiert. Löschen Sie eine Ressource oder entfernen Sie ihre Besitz-Tags.</translation>
    </message>
    <message>
        <source>%1 and %2 both have slot %3. Delete one, or tag it with an unused number.</source>
        <translation>%1 und %2 haben beide Slot %3. Löschen Sie eine Ressource oder geben Sie ihr eine freie Nummer.</translation>
    </message>
    <message>
        <source>No slot numbers are left. Remove the tofu-slot tag from all instances of the block.</source>
        <translation>Es sind keine Slot-Nummern mehr frei. Entfernen Sie das Tag tofu-slot von allen Instanzen des Blocks.</translation>
    </message>
    <message>
        <source>No valid region is configured. Set `region` in the provider block, or AWS_REGION.</source>
        <translation>Es ist keine gültige Region konfiguriert. Setzen Sie `region` im Provider-Block oder AWS_REGION.</translation>
    </message>
    <message>
        <source>No AWS credentials were found. Set AWS_PROFILE, or `profile` in the provider block.</source>
        <translation>Keine AWS-Zugangsdaten gefunden. Setzen Sie AWS_PROFILE oder `profile` im Provider-Block.</translation>
    </message>
    <message>
        <source>HTTP status %1</source>
        <translation>HTTP-Status %1</translation>
    </message>
    <message>
        <source>The root module does not configure provider aws.%1</source>
        <translation>Das Root-Modul konfiguriert den Provider aws.%1 nicht</translation>
    </message>
    <message>
        <source>Cannot read %1</source>
        <translation>%1 kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>%1 in the record store is damaged. Delete it when no apply is running.</source>
        <translation>%1 in der Datensatzablage ist beschädigt. Löschen Sie die Datei, wenn kein Lauf aktiv ist.</translation>
    </message>
    <message>
        <source>%1 is not a directory</source>
        <translation>%1 ist kein Verzeichnis</translation>
    </message>
    <message>
        <source>%1 calls too many modules</source>
        <translation>%1 ruft zu viele Module auf</translation>
    </message>
    <message>
        <source>%1: module %2 does not exist</source>
        <translation>%1: Modul %2 existiert nicht</translation>
    </message>
    <message>
        <source>%1 contains no .tf files</source>
        <translation>%1 enthält keine .tf-Dateien</translation>
    </message>
    <message>
        <source>Cannot create %1</source>
        <translation>%1 kann nicht erstellt werden</translation>
    </message>
    <message>
        <source>Cannot copy %1 to %2</source>
        <translation>%1 lässt sich nicht nach %2 kopieren</translation>
    </message>
    <message>
        <source>Other runs keep changing %1 in the record store. Use --lease for every apply.</source>
        <translation>Andere Läufe ändern %1 in der Datensatzablage fortlaufend. Verwenden Sie bei jedem Anwenden --lease.</translation>
    </message>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>%1 kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>Cannot read the record store in bucket %1: %2</source>
        <translation>Die Datensatzablage in Bucket %1 ist nicht lesbar: %2</translation>
    </message>
    <message>
        <source>Waiting for another run of this estate on this computer</source>
        <translation>Warte auf einen anderen Lauf dieses Bestands auf diesem Computer</translation>
    </message>
    <message>
        <source>The apply failed. Fix the cause and run it again; it continues with the resources that were created.</source>
        <translation>Das Anwenden ist fehlgeschlagen. Beheben Sie die Ursache und wiederholen Sie den Lauf; er setzt mit den erstellten Ressourcen fort.</translation>
    </message>
    <message>
        <source>The refresh failed:
%1</source>
        <translation>Das Aktualisieren ist fehlgeschlagen:
%1</translation>
    </message>
    <message>
        <source>Stopped. The next run continues with the resources that exist.</source>
        <translation>Gestoppt. Der nächste Lauf setzt mit den vorhandenen Ressourcen fort.</translation>
    </message>
    <message>
        <source>Several estates are named: %1. A root module can have only one.</source>
        <translation>Mehrere Bestände sind genannt: %1. Ein Root-Modul kann nur einen haben.</translation>
    </message>
    <message>
        <source>Invalid estate name &apos;%1&apos;. Use up to 128 lowercase letters, digits and hyphens, starting with a letter.</source>
        <translation>Ungültiger Bestandsname „%1“. Erlaubt sind bis zu 128 Kleinbuchstaben, Ziffern und Bindestriche, beginnend mit einem Buchstaben.</translation>
    </message>
    <message>
        <source>The plan uses another region, profile or role than discovery did. Pass their variables with --var.</source>
        <translation>Region, Profil oder Rolle des Plans weichen von der Erkennung ab. Übergeben Sie deren Variablen mit --var.</translation>
    </message>
    <message>
        <source>This root module cannot run in stateless mode.</source>
        <translation>Dieses Root-Modul eignet sich nicht für den zustandslosen Modus.</translation>
    </message>
    <message>
        <source>Cannot plan because of the errors above.</source>
        <translation>Wegen der obigen Fehler ist kein Plan möglich.</translation>
    </message>
    <message>
        <source>The lease on this estate could not be renewed. Stopping.</source>
        <translation>Die Sperre dieses Bestands ließ sich nicht verlängern. Der Lauf wird gestoppt.</translation>
    </message>
    <message>
        <source>Discovery was tested with AWS provider %1, but this root module uses %2.</source>
        <translation>Die Erkennung wurde mit AWS-Provider %1 getestet, dieses Root-Modul verwendet aber %2.</translation>
    </message>
    <message>
        <source>Cannot evaluate the provider&apos;s region, profile or role; give its variables values, and do not use resources or data sources. %1</source>
        <translation>Region, Profil oder Rolle des Providers lassen sich nicht auswerten; geben Sie den Variablen Werte und verwenden Sie keine Ressourcen oder Datenquellen. %1</translation>
    </message>
    <message>
        <source>The plan failed:
%1</source>
        <translation>Das Planen ist fehlgeschlagen:
%1</translation>
    </message>
    <message>
        <source>Discovery did not finish after %1 plans. Check for names that change in every plan.</source>
        <translation>Die Erkennung war nach %1 Plänen nicht abgeschlossen. Suchen Sie nach Namen, die sich in jedem Plan ändern.</translation>
    </message>
    <message>
        <source>The estate changed after the plan was made. Nothing was applied; run the command again.</source>
        <translation>Der Bestand wurde nach dem Planen geändert. Nichts wurde angewendet; führen Sie den Befehl erneut aus.</translation>
    </message>
    <message>
        <source>Before the next run, copy %1 to %2/records.json in the store.</source>
        <translation>Kopieren Sie vor dem nächsten Lauf %1 nach %2/records.json in der Ablage.</translation>
    </message>
    <message>
        <source>Cannot store the records of this apply: %1. %2</source>
        <translation>Die Datensätze dieses Laufs lassen sich nicht speichern: %1. %2</translation>
    </message>
    <message>
        <source>Created, but not listed by AWS with their ownership tags: %1. Do not apply again while a plan still wants to create them.</source>
        <translation>Erstellt, aber von AWS nicht mit Besitz-Tags aufgelistet: %1. Wenden Sie nicht erneut an, solange ein Plan sie noch erstellen will.</translation>
    </message>
    <message>
        <source>Waiting for AWS to list %1</source>
        <translation>Warte, bis AWS %1 auflistet</translation>
    </message>
    <message>
        <source>Plans contain secrets and are kept in memory only. Make /dev/shm writable, or set XDG_RUNTIME_DIR to a tmpfs directory.</source>
        <translation>Pläne enthalten Geheimnisse und bleiben im Arbeitsspeicher. Machen Sie /dev/shm beschreibbar oder setzen Sie XDG_RUNTIME_DIR auf ein tmpfs-Verzeichnis.</translation>
    </message>
    <message>
        <source>Cannot copy module %1: %2</source>
        <translation>Modul %1 lässt sich nicht kopieren: %2</translation>
    </message>
    <message>
        <source>%1 init failed: %2</source>
        <translation>%1 init ist fehlgeschlagen: %2</translation>
    </message>
    <message>
        <source>%1 is a link to a module outside the working copy. Call the module by its real path.</source>
        <translation>%1 ist ein Link auf ein Modul außerhalb der Arbeitskopie. Rufen Sie das Modul über seinen echten Pfad auf.</translation>
    </message>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>%1 kann nicht geschrieben werden: %2</translation>
    </message>
    <message>
        <source>Several resources match %1: %2. Delete or rename all but one.</source>
        <translation>Mehrere Ressourcen passen zu %1: %2. Löschen Sie alle bis auf eine oder benennen Sie sie um.</translation>
    </message>
    <message>
        <source>The policy would delete %1 foreign resources, but its threshold is %2. Narrow the scope or raise the threshold.</source>
        <translation>Die Richtlinie würde %1 fremde Ressourcen löschen, ihr Schwellenwert ist aber %2. Schränken Sie scope ein oder erhöhen Sie threshold.</translation>
    </message>
    <message>
        <source>%1: the imported resource is already managed in estate %2. Release it there first.</source>
        <translation>%1: Die importierte Ressource wird bereits in Bestand %2 verwaltet. Geben Sie sie zuerst dort frei.</translation>
    </message>
    <message>
        <source>%1 would be created without ownership tags, and no later run would find it. Do not use declared_tagged = &quot;untag&quot; for this plan.</source>
        <translation>%1 würde ohne Besitz-Tags erstellt und von keinem späteren Lauf gefunden. Verwenden Sie declared_tagged = &quot;untag&quot; nicht für diesen Plan.</translation>
    </message>
    <message>
        <source>%1 cannot be untagged because the configuration sets tofu-estate. Remove that tag and pass --estate.</source>
        <translation>Die Tags von %1 lassen sich nicht entfernen, weil die Konfiguration tofu-estate setzt. Entfernen Sie dieses Tag und geben Sie --estate an.</translation>
    </message>
    <message>
        <source>%1 has a sensitive value that the record store would keep. Remove it, or set secrets = &quot;store&quot;.</source>
        <translation>%1 hat einen vertraulichen Wert, den die Datensatzablage speichern würde. Entfernen Sie ihn oder setzen Sie secrets = &quot;store&quot;.</translation>
    </message>
    <message>
        <source>Cannot adopt %2 as %1. Give the address of a taggable resource that the plan would otherwise create.</source>
        <translation>%2 lässt sich nicht als %1 übernehmen. Nennen Sie die Adresse einer Ressource, die Tags unterstützt und die der Plan sonst erstellen würde.</translation>
    </message>
    <message>
        <source>it has no record, so it may exist already</source>
        <translation>sie hat keinen Datensatz und existiert daher womöglich schon</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not valid for %2. Use one of: %3.</source>
        <translation>&apos;%1&apos; ist für %2 ungültig. Möglich sind: %3.</translation>
    </message>
    <message>
        <source>Unknown policy &apos;%1&apos;. Use declared_tagged, declared_untagged, undeclared_tagged or undeclared_untagged.</source>
        <translation>Unbekannte Richtlinie &apos;%1&apos;. Verwenden Sie declared_tagged, declared_untagged, undeclared_tagged oder undeclared_untagged.</translation>
    </message>
    <message>
        <source>undeclared_untagged = &quot;delete&quot; would cover the whole account. Add a scope block with services, types or regions to the policy in estate.csis.hcl.</source>
        <translation>undeclared_untagged = &quot;delete&quot; würde das ganze Konto betreffen. Ergänzen Sie die Richtlinie in estate.csis.hcl um einen scope-Block mit services, types oder regions.</translation>
    </message>
    <message>
        <source>%1 must be a literal value that is not empty</source>
        <translation>%1 muss ein nicht leeres Literal sein</translation>
    </message>
    <message>
        <source>%1 must be one of: %2</source>
        <translation>%1 muss einer dieser Werte sein: %2</translation>
    </message>
    <message>
        <source>%1 must be a whole number from 1 to %2</source>
        <translation>%1 muss eine ganze Zahl von 1 bis %2 sein</translation>
    </message>
    <message>
        <source>%1 must be a list of one or more strings</source>
        <translation>%1 muss eine Liste mit mindestens einer Zeichenkette sein</translation>
    </message>
    <message>
        <source>%1: stateless mode cannot search &apos;%2&apos;; check the spelling</source>
        <translation>%1: Der zustandslose Modus kann &apos;%2&apos; nicht durchsuchen; prüfen Sie die Schreibweise</translation>
    </message>
    <message>
        <source>Unknown setting %1. The settings are: %2</source>
        <translation>Unbekannte Einstellung %1. Möglich sind: %2</translation>
    </message>
    <message>
        <source>%1 is set twice; remove one</source>
        <translation>%1 ist zweimal gesetzt; entfernen Sie eine Angabe</translation>
    </message>
    <message>
        <source>policy.tag_value requires policy.tag_key</source>
        <translation>policy.tag_value erfordert policy.tag_key</translation>
    </message>
    <message>
        <source>Resources of type %1 have no ownership tags</source>
        <translation>Ressourcen vom Typ %1 haben keine Besitz-Tags</translation>
    </message>
    <message>
        <source>%1 is not the working copy of an AWS builder named &apos;%2&apos;. Generate the project again.</source>
        <translation>%1 ist nicht die Arbeitskopie eines AWS-Builders namens &apos;%2&apos;. Erzeugen Sie das Projekt erneut.</translation>
    </message>
    <message>
        <source>%1: %2 already exists and does not belong to this project. Use another name.</source>
        <translation>%1: %2 existiert bereits und gehört nicht zu diesem Projekt. Verwenden Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>A move to stateless mode may only add ownership tags. Revert the other changes, or apply them with the old backend first.</source>
        <translation>Ein Wechsel in den zustandslosen Modus darf nur Besitz-Tags hinzufügen. Nehmen Sie die anderen Änderungen zurück oder wenden Sie sie zuerst mit dem alten Backend an.</translation>
    </message>
    <message>
        <source>The configuration has changes that are not applied. Revert them, or apply them in stateless mode first.</source>
        <translation>Die Konfiguration enthält nicht angewendete Änderungen. Nehmen Sie sie zurück oder wenden Sie sie zuerst im zustandslosen Modus an.</translation>
    </message>
    <message>
        <source>There is no stateless plan to apply in this directory. Plan again.</source>
        <translation>In diesem Verzeichnis gibt es keinen zustandslosen Plan zum Anwenden. Planen Sie erneut.</translation>
    </message>
    <message>
        <source>%1: ownership tags removed</source>
        <translation>%1: Besitz-Tags entfernt</translation>
    </message>
    <message>
        <source>These resources are still in the estate. Apply again, or remove their tofu- tags yourself:</source>
        <translation>Diese Ressourcen gehören noch zum Bestand. Wenden Sie erneut an oder entfernen Sie ihre tofu-Tags selbst:</translation>
    </message>
    <message>
        <source>Initializing</source>
        <translation>Initialisierung</translation>
    </message>
    <message>
        <source>Discovering the resources of estate %1</source>
        <translation>Ressourcen von Bestand %1 werden gesucht</translation>
    </message>
    <message>
        <source>Planning (pass %1)</source>
        <translation>Planung (Durchgang %1)</translation>
    </message>
    <message>
        <source>No estate is named. Pass --estate, or set `estate` in estate.csis.hcl.</source>
        <translation>Kein Bestand angegeben. Geben Sie --estate an oder setzen Sie `estate` in estate.csis.hcl.</translation>
    </message>
    <message>
        <source>%1 must be a readable file of at most 1 MiB</source>
        <translation>%1 muss eine lesbare Datei von höchstens 1 MiB sein</translation>
    </message>
    <message>
        <source>Cannot install a provider that the records need: %1</source>
        <translation>Ein für die Datensätze nötiger Provider lässt sich nicht installieren: %1</translation>
    </message>
    <message>
        <source>%1 now belongs to estate %2 and cannot be destroyed here. Plan again.</source>
        <translation>%1 gehört jetzt zu Bestand %2 und lässt sich hier nicht löschen. Planen Sie erneut.</translation>
    </message>
    <message>
        <source>%1: %2 already exists and has no ownership tags. Use another name, or pass --adopt &apos;%1&apos;. If it is in a state, run `stateless import-state`.</source>
        <translation>%1: %2 existiert bereits und hat keine Besitz-Tags. Verwenden Sie einen anderen Namen oder --adopt &apos;%1&apos;. Ist die Ressource in einem Zustand enthalten, führen Sie `stateless import-state` aus.</translation>
    </message>
    <message>
        <source>%1 (%2) is in the state but not in the configuration. Check the variables, or apply the removal with the state first.</source>
        <translation>%1 (%2) ist im Zustand, aber nicht in der Konfiguration. Prüfen Sie die Variablen oder wenden Sie das Entfernen zuerst mit dem Zustand an.</translation>
    </message>
    <message>
        <source>%1 (%2) is neither declared nor tagged for this estate, and stays in AWS</source>
        <translation>%1 (%2) ist weder deklariert noch für diesen Bestand getaggt und bleibt in AWS</translation>
    </message>
    <message>
        <source>it may duplicate %1, which is being released; for a rename, add a moved block</source>
        <translation>sie könnte ein Duplikat von %1 sein, das den Bestand verlässt; fügen Sie zum Umbenennen einen moved-Block hinzu</translation>
    </message>
    <message>
        <source>No changes.</source>
        <translation>Keine Änderungen.</translation>
    </message>
    <message>
        <source>Discovers the resources by their tags, and plans.</source>
        <translation>Findet die Ressourcen anhand ihrer Tags und plant.</translation>
    </message>
    <message>
        <source>Blocks any destroy that you did not allow.</source>
        <translation>Blockiert jedes Löschen, das Sie nicht erlaubt haben.</translation>
    </message>
    <message>
        <source>Applies exactly the plan that passed the gate.</source>
        <translation>Wendet genau den Plan an, der das Gate bestanden hat.</translation>
    </message>
    <message>
        <source>%1 may only change ownership tags, but this plan does more. Apply or revert the other changes first.</source>
        <translation>%1 darf nur Besitz-Tags ändern, dieser Plan tut aber mehr. Wenden Sie die anderen Änderungen zuerst an oder nehmen Sie sie zurück.</translation>
    </message>
    <message>
        <source>The plan differs from the approved plan:</source>
        <translation>Der Plan weicht vom genehmigten Plan ab:</translation>
    </message>
    <message>
        <source>no resource is tagged as %1</source>
        <translation>keine Ressource ist als %1 markiert</translation>
    </message>
    <message>
        <source>%1 is not applied: the configuration changed after it was planned. Plan again.</source>
        <translation>%1 wird nicht angewendet: Die Konfiguration wurde nach dem Planen geändert. Planen Sie erneut.</translation>
    </message>
    <message>
        <source>Another apply holds the lease (%1). Try again when it has finished. If it was killed, the lease expires at %2.</source>
        <translation>Ein anderer Apply hält die Lease (%1). Versuchen Sie es erneut, wenn er beendet ist. Wurde er abgebrochen, läuft die Lease um %2 ab.</translation>
    </message>
    <message>
        <source>Another apply holds the lease. Try again when it has finished.</source>
        <translation>Ein anderer Apply hält die Lease. Versuchen Sie es erneut, wenn er beendet ist.</translation>
    </message>
    <message>
        <source>The cluster&apos;s response for %1 is not a list</source>
        <translation>Die Antwort des Clusters für %1 ist keine Liste</translation>
    </message>
    <message>
        <source>%1 and %2 are both annotated as %3. Remove the label tofu-estate from the copy.</source>
        <translation>%1 und %2 sind beide als %3 annotiert. Entfernen Sie das Label tofu-estate von der Kopie.</translation>
    </message>
    <message>
        <source>%1 would not get its label and annotation. Write a plain metadata block, do not ignore its changes, and use no quotes or backslashes in keys.</source>
        <translation>%1 bekäme Label und Annotation nicht. Schreiben Sie einen einfachen metadata-Block, ignorieren Sie seine Änderungen nicht und verwenden Sie in Schlüsseln weder Anführungszeichen noch Backslashes.</translation>
    </message>
    <message>
        <source>%1: a Kubernetes object cannot be released here. Remove its block, and remove its label tofu-estate with kubectl.</source>
        <translation>%1: Ein Kubernetes-Objekt kann hier nicht freigegeben werden. Entfernen Sie seinen Block und mit kubectl sein Label tofu-estate.</translation>
    </message>
    <message>
        <source>%1: discovery needs its provider &quot;kubernetes&quot; block in the root module, without for_each. Add one, or pass --records.</source>
        <translation>%1: Die Suche braucht den zugehörigen Block provider &quot;kubernetes&quot; im Root-Modul, ohne for_each. Fügen Sie ihn hinzu oder übergeben Sie --records.</translation>
    </message>
    <message>
        <source>%1: AWS does not report `%2`, so its configured value is recorded</source>
        <translation>%1: AWS meldet `%2` nicht, daher wird der konfigurierte Wert aufgezeichnet</translation>
    </message>
    <message>
        <source>%1: %2 already exists, and neither tags nor a record show that it belongs to this estate. Use another name, or pass --adopt &apos;%1&apos;.</source>
        <translation>%1: %2 existiert bereits, und weder Tags noch ein Datensatz zeigen, dass es zu diesem Bestand gehört. Verwenden Sie einen anderen Namen oder übergeben Sie --adopt &apos;%1&apos;.</translation>
    </message>
    <message>
        <source>State and plan encryption is ignored: both stay in memory. It does not apply to records or to an exported state.</source>
        <translation>Die Verschlüsselung von State und Plan wird ignoriert: Beide bleiben im Arbeitsspeicher. Sie gilt nicht für Datensätze oder einen exportierten State.</translation>
    </message>
    <message>
        <source>%1: &apos;%2&apos; is not a resource type with tags; check the spelling</source>
        <translation>%1: &apos;%2&apos; ist kein Ressourcentyp mit Tags; prüfen Sie die Schreibweise</translation>
    </message>
    <message>
        <source>%1: &apos;%2&apos; is not the address of a resource or module</source>
        <translation>%1: &apos;%2&apos; ist nicht die Adresse einer Ressource oder eines Moduls</translation>
    </message>
    <message>
        <source>marker_repair = &quot;never&quot; requires a markers &quot;record&quot; block that selects the resources</source>
        <translation>marker_repair = &quot;never&quot; erfordert einen Block markers &quot;record&quot;, der die Ressourcen auswählt</translation>
    </message>
    <message>
        <source>encryption.recipients must hold public age keys, which start with age1</source>
        <translation>encryption.recipients muss öffentliche age-Schlüssel enthalten, die mit age1 beginnen</translation>
    </message>
    <message>
        <source>The tags of estate %1 show that it uses a record store. Pass --records, or --allow-unrecorded to continue without it.</source>
        <translation>Die Tags des Bestands %1 zeigen, dass er eine Datensatzablage verwendet. Übergeben Sie --records, oder --allow-unrecorded, um ohne sie fortzufahren.</translation>
    </message>
    <message>
        <source>%1/records.json is older than the estate&apos;s resources: it is an old copy, or an apply is running or was killed. Use the current store. If there is none, apply once with --accept-outdated-records.</source>
        <translation>%1/records.json ist älter als die Ressourcen des Bestands: Es ist eine alte Kopie, oder ein Anwenden läuft noch oder wurde abgebrochen. Verwenden Sie die aktuelle Ablage. Gibt es keine, wenden Sie einmal mit --accept-outdated-records an.</translation>
    </message>
    <message>
        <source>%1 can be listed only in a run of `stateless plan` or `stateless apply`</source>
        <translation>%1 kann nur in einem Lauf von `stateless plan` oder `stateless apply` aufgelistet werden</translation>
    </message>
    <message>
        <source>%1 gave no credentials (exit code %2). Run it yourself to see why.</source>
        <translation>%1 hat keine Zugangsdaten geliefert (Exit-Code %2). Führen Sie es selbst aus, um den Grund zu sehen.</translation>
    </message>
    <message>
        <source>discovery does not support `%1` in the provider&apos;s settings</source>
        <translation>die Suche unterstützt `%1` in den Einstellungen des Providers nicht</translation>
    </message>
    <message>
        <source>the provider names no cluster; set `host` or `config_path`</source>
        <translation>der Provider nennt keinen Cluster; setzen Sie `host` oder `config_path`</translation>
    </message>
    <message>
        <source>discovery connects to a cluster only over HTTPS</source>
        <translation>die Suche verbindet sich nur über HTTPS mit einem Cluster</translation>
    </message>
    <message>
        <source>the cluster&apos;s token contains a line break</source>
        <translation>das Token des Clusters enthält einen Zeilenumbruch</translation>
    </message>
    <message>
        <source>The sandbox has no Kubernetes cluster, and the provider would change a real one. Use --target cloud.</source>
        <translation>Die Sandbox hat keinen Kubernetes-Cluster, und der Provider würde einen echten ändern. Verwenden Sie --target cloud.</translation>
    </message>
    <message>
        <source>A Kubernetes label cannot hold the name of this estate. Use at most 63 characters, without a hyphen at the end, or pass --records.</source>
        <translation>Ein Kubernetes-Label kann den Namen dieses Bestands nicht aufnehmen. Verwenden Sie höchstens 63 Zeichen ohne Bindestrich am Ende oder übergeben Sie --records.</translation>
    </message>
    <message>
        <source>Cannot remove %1 from the working copy</source>
        <translation>%1 kann nicht aus der Arbeitskopie entfernt werden</translation>
    </message>
    <message>
        <source>Cannot list the objects of provider %1: %2</source>
        <translation>Die Objekte des Providers %1 können nicht aufgelistet werden: %2</translation>
    </message>
    <message>
        <source>its arguments are known only after an apply. Apply the cluster&apos;s changes first.</source>
        <translation>seine Argumente sind erst nach dem Anwenden bekannt. Wenden Sie zuerst die Änderungen des Clusters an.</translation>
    </message>
    <message>
        <source>the cluster responded to %1 with HTTP %2. The credentials must be allowed to list it in all namespaces.</source>
        <translation>der Cluster hat auf %1 mit HTTP %2 geantwortet. Die Zugangsdaten müssen das Auflisten in allen Namespaces erlauben.</translation>
    </message>
    <message>
        <source>Could not check for removed Kubernetes objects, because these may not be listed: %1</source>
        <translation>Entfernte Kubernetes-Objekte konnten nicht geprüft werden, weil diese nicht aufgelistet werden dürfen: %1</translation>
    </message>
    <message>
        <source>%1 is not in the configuration and is kept</source>
        <translation>%1 steht nicht in der Konfiguration und bleibt erhalten</translation>
    </message>
    <message>
        <source>Cannot decrypt %1. Set CSIS_CONFIG_IDENTITY to a matching age identity. (%2)</source>
        <translation>%1 kann nicht entschlüsselt werden. Setzen Sie CSIS_CONFIG_IDENTITY auf eine passende age-Identität. (%2)</translation>
    </message>
    <message>
        <source>%1 does not use the hashicorp/aws or hashicorp/kubernetes provider; stateless mode requires one</source>
        <translation>%1 verwendet weder den Provider hashicorp/aws noch hashicorp/kubernetes; der zustandslose Modus erfordert einen davon</translation>
    </message>
    <message>
        <source>%1: cannot delete it</source>
        <translation>%1: kann nicht gelöscht werden</translation>
    </message>
    <message>
        <source>%1 is forbidden by the %2 of bucket %3, which has AWS&apos;s default values and is not deleted without a record. Declare it with the values that you want.</source>
        <translation>%1 wird durch %2 des Buckets %3 verboten. Diese Einstellung hat die Standardwerte von AWS und wird ohne Datensatz nicht gelöscht. Deklarieren Sie sie mit den gewünschten Werten.</translation>
    </message>
    <message>
        <source>%1 was created with --cloud-control and has no record. Pass --cloud-control to discover it.</source>
        <translation>%1 wurde mit --cloud-control erstellt und hat keinen Datensatz. Geben Sie --cloud-control an, um es zu finden.</translation>
    </message>
    <message>
        <source>Estate %1 has resources, but the record store has no %1/records.json. Check the location, or restore the file from a backup. If this is the estate&apos;s first store, apply once with --init-records.</source>
        <translation>Der Bestand %1 hat Ressourcen, aber die Datensatzablage enthält kein %1/records.json. Prüfen Sie den Ort, oder stellen Sie die Datei aus einer Sicherung wieder her. Ist dies die erste Ablage des Bestands, wenden Sie einmal mit --init-records an.</translation>
    </message>
    <message>
        <source>Discovery needs a provider &quot;kubernetes&quot; block in the root module, without for_each, until its objects are destroyed. Add one, or pass --records.</source>
        <translation>Die Suche braucht einen Block provider &quot;kubernetes&quot; ohne for_each im Root-Modul, bis seine Objekte zerstört sind. Fügen Sie einen hinzu, oder geben Sie --records an.</translation>
    </message>
    <message>
        <source>%1 still records resources, such as %2. Destroy or release them first.</source>
        <translation>%1 verzeichnet noch Ressourcen, etwa %2. Zerstören Sie sie zuerst, oder geben Sie sie frei.</translation>
    </message>
    <message>
        <source>Another run just changed %1, so it was not deleted. Try again when it has finished.</source>
        <translation>Ein anderer Lauf hat %1 soeben geändert, daher wurde es nicht gelöscht. Versuchen Sie es erneut, wenn er beendet ist.</translation>
    </message>
    <message>
        <source>Cannot delete %1: %2</source>
        <translation>%1 kann nicht gelöscht werden: %2</translation>
    </message>
    <message>
        <source>Cannot read directory %1. Check its permissions.</source>
        <translation>Das Verzeichnis %1 kann nicht gelesen werden. Prüfen Sie seine Berechtigungen.</translation>
    </message>
    <message>
        <source>Resources in more than one account or region need --records</source>
        <translation>Ressourcen in mehr als einem Konto oder mehr als einer Region benötigen --records</translation>
    </message>
    <message>
        <source>The plan would create estate %1 in %2, but it exists in %3, for example as %4 %5. To move it, set the region back and destroy its resources first. For a second estate, choose another name, or apply once with --allow-unrecorded.</source>
        <translation>Der Plan würde den Bestand %1 in %2 anlegen, aber es gibt ihn schon in %3, zum Beispiel als %4 %5. Um ihn zu verschieben, stellen Sie die Region zurück und löschen Sie zuerst seine Ressourcen. Wählen Sie für einen zweiten Bestand einen anderen Namen, oder wenden Sie den Plan einmal mit --allow-unrecorded an.</translation>
    </message>
    <message>
        <source>Could not check whether estate %1 exists in another region: %2</source>
        <translation>Es ließ sich nicht prüfen, ob es den Bestand %1 in einer anderen Region gibt: %2</translation>
    </message>
    <message>
        <source>Could not check whether estate %1 exists in %2: %3</source>
        <translation>Es ließ sich nicht prüfen, ob es den Bestand %1 in %2 gibt: %3</translation>
    </message>
    <message>
        <source>Checking that estate %1 is not in another region</source>
        <translation>Es wird geprüft, ob es den Bestand %1 in einer anderen Region gibt</translation>
    </message>
    <message>
        <source>%1 is replaced, and its configured `%2` does not apply to the old resource</source>
        <translation>%1 wird ersetzt, und der konfigurierte Wert von `%2` gilt nicht für die alte Ressource</translation>
    </message>
    <message>
        <source>%1: changing its ownership tags would replace its instances. Remove `tag` from `instance_refresh.triggers` until they are changed. For a rename, use a moved block.</source>
        <translation>%1: Eine Änderung der Besitz-Tags würde die Instanzen ersetzen. Entfernen Sie `tag` aus `instance_refresh.triggers`, bis die Tags geändert sind. Verwenden Sie zum Umbenennen einen moved-Block.</translation>
    </message>
    <message>
        <source>it has no configuration</source>
        <translation>er enthält keine Konfiguration</translation>
    </message>
    <message>
        <source>%1: only a record can show a later change of `%2`</source>
        <translation>%1: Nur ein Datensatz kann eine spätere Änderung von `%2` zeigen</translation>
    </message>
    <message>
        <source>%1 is replaced because its creation failed. To keep it, remove its tag %2.</source>
        <translation>%1 wird ersetzt, weil das Erstellen fehlgeschlagen ist. Um die Ressource zu behalten, entfernen Sie ihr Tag %2.</translation>
    </message>
    <message>
        <source>%1 looks like an AWS default, and the plan does not show which new %2 it belongs to, so its removal would go unnoticed. Apply those resources first.</source>
        <translation>%1 sieht wie eine AWS-Vorgabe aus, und der Plan zeigt nicht, zu welchem neuen %2 es gehört; das Entfernen bliebe unbemerkt. Wenden Sie zuerst diese Ressourcen an.</translation>
    </message>
    <message>
        <source>AWS does not know whether a provisioner succeeded; only a record can show that</source>
        <translation>AWS weiß nicht, ob ein Provisioner erfolgreich war; das kann nur ein Datensatz zeigen</translation>
    </message>
    <message>
        <source>Beside AWS resources or a second cluster, only a record can show that a cluster&apos;s objects were removed together with their provider block</source>
        <translation>Neben AWS-Ressourcen oder einem zweiten Cluster kann nur ein Datensatz zeigen, dass die Objekte eines Clusters mit ihrem Provider-Block entfernt wurden</translation>
    </message>
    <message>
        <source>Without records, plans for %1 were not compared with OpenTofu&apos;s; to accept that, pass --cloud-control --allow-unrecorded</source>
        <translation>Ohne Datensätze wurden Pläne für %1 nicht mit denen von OpenTofu verglichen; um das hinzunehmen, übergeben Sie --cloud-control --allow-unrecorded</translation>
    </message>
    <message>
        <source>Only a record can identify %1, which --strict does not accept; omit it, or move the resource to a root module with a state</source>
        <translation>Nur ein Datensatz kann %1 identifizieren, was --strict nicht zulässt; lassen Sie es weg oder verschieben Sie die Ressource in ein Root-Modul mit Zustand</translation>
    </message>
    <message>
        <source>Only a record can identify %1</source>
        <translation>Nur ein Datensatz kann %1 identifizieren</translation>
    </message>
    <message>
        <source>%1 cannot be discovered in AWS; only a record can identify it</source>
        <translation>%1 lässt sich in AWS nicht finden; nur ein Datensatz kann es identifizieren</translation>
    </message>
    <message>
        <source>Only a record can show that an %1 was removed</source>
        <translation>Nur ein Datensatz kann zeigen, dass ein %1 entfernt wurde</translation>
    </message>
    <message>
        <source>Only a record can show a later change of `%1`</source>
        <translation>Nur ein Datensatz kann eine spätere Änderung von `%1` zeigen</translation>
    </message>
    <message>
        <source>This value of `%1` cannot be verified in AWS, only by a record</source>
        <translation>Dieser Wert von `%1` lässt sich nicht in AWS prüfen, nur mit einem Datensatz</translation>
    </message>
    <message>
        <source>%1: `%2` would get another resource&apos;s ownership tags. Refer to that resource&apos;s `tags` directly, or to the value that sets them.</source>
        <translation>%1: `%2` erhielte die Besitz-Tags einer anderen Ressource. Verweisen Sie direkt auf deren `tags` oder auf den Wert, der sie setzt.</translation>
    </message>
    <message>
        <source>%1 has no tags and the estate has no %2, so only a record can show that it was edited or removed</source>
        <translation>%1 hat keine Tags und der Bestand kein %2; nur ein Datensatz kann zeigen, dass es geändert oder entfernt wurde</translation>
    </message>
    <message>
        <source>%1 has no tags, and needs records if it refers to something outside the estate</source>
        <translation>%1 hat keine Tags und braucht Datensätze, falls es auf etwas außerhalb des Bestands verweist</translation>
    </message>
    <message>
        <source>%1: only a record can identify this type</source>
        <translation>%1: Nur ein Datensatz kann diesen Typ identifizieren</translation>
    </message>
    <message>
        <source>%1: this value of `%2` cannot be verified in AWS, only by a record</source>
        <translation>%1: Dieser Wert von `%2` lässt sich nicht in AWS prüfen, nur mit einem Datensatz</translation>
    </message>
    <message>
        <source>%1: a tag cannot hold the value of `%2`. Use a short value without spaces or special characters that is known before the apply and is not sensitive.</source>
        <translation>%1: Ein Tag kann den Wert von `%2` nicht aufnehmen. Verwenden Sie einen kurzen Wert ohne Leer- und Sonderzeichen, der vor dem Anwenden bekannt und nicht vertraulich ist.</translation>
    </message>
    <message>
        <source>%1: the deployed code is not the configured package. To upload it, set source_code_hash with filebase64sha256().</source>
        <translation>%1: Der bereitgestellte Code ist nicht das konfigurierte Paket. Um es hochzuladen, setzen Sie source_code_hash mit filebase64sha256().</translation>
    </message>
    <message>
        <source>%1 is new and %2 is no longer declared. Only a record can show whether one was edited into the other. Add and remove them in separate applies.</source>
        <translation>%1 ist neu und %2 nicht mehr deklariert. Nur ein Datensatz kann zeigen, ob das eine aus dem anderen entstand. Wenden Sie Hinzufügen und Entfernen getrennt an.</translation>
    </message>
    <message>
        <source>%1 has no tags and refers to something outside the estate, so only a record can show that it was edited or removed</source>
        <translation>%1 hat keine Tags und verweist auf etwas außerhalb des Bestands; nur ein Datensatz kann zeigen, dass es geändert oder entfernt wurde</translation>
    </message>
    <message>
        <source>The estate has resources in several accounts or regions (%1). Only a record can show that some were removed together with their provider block</source>
        <translation>Der Bestand hat Ressourcen in mehreren Konten oder Regionen (%1). Nur ein Datensatz kann zeigen, dass einige mit ihrem Provider-Block entfernt wurden</translation>
    </message>
    <message>
        <source>%1 is tainted or has a deposed object. Finish its replacement with the state first.</source>
        <translation>%1 ist als fehlerhaft markiert oder hat ein abgelöstes Objekt. Schließen Sie die Ersetzung zuerst mit dem Zustand ab.</translation>
    </message>
    <message>
        <source>Cannot change the tags of this %1: the provider did not report its `%2`</source>
        <translation>Die Tags dieses %1 lassen sich nicht ändern: Der Provider hat `%2` nicht gemeldet</translation>
    </message>
    <message>
        <source>Cannot create %1. Name another store with --records.</source>
        <translation>%1 lässt sich nicht anlegen. Nennen Sie mit --records eine andere Ablage.</translation>
    </message>
    <message>
        <source>This root module needs a record store. To set one up in its directory, run `stateless apply --init-records` once. For a team, pass --records s3://BUCKET/PREFIX on every run as well.</source>
        <translation>Dieses Root-Modul braucht eine Datensatzablage. Um eine in seinem Verzeichnis einzurichten, führen Sie einmal `stateless apply --init-records` aus. Ein Team übergibt außerdem bei jedem Lauf --records s3://BUCKET/PREFIX.</translation>
    </message>
    <message>
        <source>To accept plans that can miss changes instead, pass --allow-unrecorded.</source>
        <translation>Um stattdessen Pläne hinzunehmen, die Änderungen übersehen können, übergeben Sie --allow-unrecorded.</translation>
    </message>
    <message>
        <source>It has no ownership tags</source>
        <translation>Die Ressource hat keine Besitz-Tags</translation>
    </message>
    <message>
        <source>The creation of %1 (%2) did not finish, so the next plan replaces it.</source>
        <translation>Das Erstellen von %1 (%2) wurde nicht abgeschlossen; der nächste Plan ersetzt die Ressource.</translation>
    </message>
    <message>
        <source>The creation of %1 (%2) did not finish, and later plans cannot tell (%3). Check it, or delete it before the next apply.</source>
        <translation>Das Erstellen von %1 (%2) wurde nicht abgeschlossen, und spätere Pläne erkennen das nicht (%3). Prüfen Sie die Ressource oder löschen Sie sie vor dem nächsten Anwenden.</translation>
    </message>
    <message>
        <source>%1 selects the workspace &apos;%2&apos;, but an estate has no workspaces. Select the default one, and give each environment its own estate.</source>
        <translation>%1 wählt den Workspace „%2“, aber ein Bestand hat keine Workspaces. Wählen Sie den Standard-Workspace und geben Sie jeder Umgebung einen eigenen Bestand.</translation>
    </message>
    <message>
        <source>%1 has the option -%2, which stateless mode does not pass on. Unset it, and pass variables with --var or --var-file.</source>
        <translation>%1 enthält die Option -%2, die der zustandslose Modus nicht weitergibt. Entfernen Sie sie und übergeben Sie Variablen mit --var oder --var-file.</translation>
    </message>
    <message>
        <source>Some instances of %1 only get new ownership tags, which would trigger a replacement too. Apply the rename or import first, and the other changes afterwards.</source>
        <translation>Einige Instanzen von %1 erhalten nur neue Besitz-Tags, was ebenfalls eine Ersetzung auslösen würde. Wenden Sie zuerst die Umbenennung oder den Import an und danach die übrigen Änderungen.</translation>
    </message>
    <message>
        <source>%1 has no tags, and its `%2` does not identify it. To keep it as it is, add --init-records to this import.</source>
        <translation>%1 hat keine Tags, und `%2` identifiziert die Ressource nicht. Um sie unverändert zu behalten, ergänzen Sie diesen Import um --init-records.</translation>
    </message>
    <message>
        <source>Alternatively, set `%1` in its block.</source>
        <translation>Oder setzen Sie `%1` in ihrem Block.</translation>
    </message>
    <message>
        <source>%1: OpenTofu replaces it if its block has another prefix. To keep it, set `%2`.</source>
        <translation>%1: OpenTofu ersetzt die Ressource, wenn ihr Block ein anderes Präfix hat. Um sie zu behalten, setzen Sie `%2`.</translation>
    </message>
    <message>
        <source>%1: OpenTofu removes the description that identifies it in stateless mode. To keep that, set `%2`.</source>
        <translation>%1: OpenTofu entfernt die Beschreibung, die die Ressource im zustandslosen Modus identifiziert. Um sie zu behalten, setzen Sie `%2`.</translation>
    </message>
    <message>
        <source>The provider versions are not pinned: %1</source>
        <translation>Die Provider-Versionen sind nicht festgelegt: %1</translation>
    </message>
    <message>
        <source>The state and the record store have different values for %1. Pass --prefer state if the state is newer, or --prefer records if the store is. The other values are not kept in the store.</source>
        <translation>Der State und die Datensatzablage haben für %1 verschiedene Werte. Geben Sie --prefer state an, wenn der State neuer ist, sonst --prefer records. Die anderen Werte bleiben nicht in der Ablage.</translation>
    </message>
    <message>
        <source>%1 could miss a file that %2 writes during the apply, because absolute and relative paths lead to different directories. Use path.module instead of abspath() and path.cwd, and a subdirectory as `source_dir`.</source>
        <translation>%1 könnte eine Datei verfehlen, die %2 beim Anwenden schreibt, weil absolute und relative Pfade in verschiedene Verzeichnisse führen. Verwenden Sie path.module statt abspath() und path.cwd und ein Unterverzeichnis als `source_dir`.</translation>
    </message>
    <message>
        <source>%1 would upload the record store, which can contain secrets. Move %2 out of the uploaded directory.</source>
        <translation>%1 würde die Datensatzablage hochladen, die Geheimnisse enthalten kann. Verschieben Sie %2 aus dem hochgeladenen Verzeichnis.</translation>
    </message>
    <message>
        <source>%1 would include the record store, which can contain secrets. Add &quot;%2&quot; to its `excludes`.</source>
        <translation>%1 würde die Datensatzablage einschließen, die Geheimnisse enthalten kann. Ergänzen Sie `excludes` um &quot;%2&quot;.</translation>
    </message>
    <message>
        <source>Cannot keep the files that OpenTofu wrote. Make these writable and try again:</source>
        <translation>Die Dateien, die OpenTofu geschrieben hat, lassen sich nicht übernehmen. Machen Sie diese beschreibbar und versuchen Sie es erneut:</translation>
    </message>
    <message>
        <source>The record store %1 does not exist. If the estate was applied from another clone, its records are there, because git ignores them: copy that directory to s3://BUCKET/PREFIX, and set `records` to that location in both clones. For a new estate, create the directory.</source>
        <translation>Die Datensatzablage %1 existiert nicht. Wurde der Bestand aus einem anderen Klon angewendet, liegen seine Datensätze dort, weil git sie ignoriert: Kopieren Sie jenes Verzeichnis nach s3://BUCKET/PREFIX und setzen Sie `records` in beiden Klonen auf diesen Ort. Für einen neuen Bestand erstellen Sie das Verzeichnis.</translation>
    </message>
    <message>
        <source>Run again with --upgrade-providers.</source>
        <translation>Wiederholen Sie den Lauf mit --upgrade-providers.</translation>
    </message>
</context>
<context>
    <name>csis::stateless::AdoptionTab</name>
    <message>
        <source>Adoption candidates</source>
        <translation>Kandidaten zur Übernahme</translation>
    </message>
    <message>
        <source>Adopt as</source>
        <translation>Übernehmen als</translation>
    </message>
    <message>
        <source>Existing resource</source>
        <translation>Vorhandene Ressource</translation>
    </message>
    <message>
        <source>Match</source>
        <translation>Übereinstimmung</translation>
    </message>
    <message>
        <source>Select the existing resources that this folder should manage instead of creating new ones, then plan again. The apply tags them and changes them to match the configuration.</source>
        <translation>Wählen Sie die vorhandenen Ressourcen, die dieser Ordner verwalten soll, statt neue zu erstellen, und planen Sie erneut. Beim Anwenden erhalten sie Tags und werden an die Konfiguration angepasst.</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Resources without an estate</source>
        <translation>Ressourcen ohne Bestand</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>Region</source>
        <translation>Region</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Address, such as aws_vpc.main</source>
        <translation>Adresse, etwa aws_vpc.main</translation>
    </message>
    <message>
        <source>ID, or select a resource below</source>
        <translation>ID, oder unten eine Ressource wählen</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>Entered by you</source>
        <translation>Von Ihnen eingegeben</translation>
    </message>
    <message>
        <source>The name is taken: adopt it, or use another name</source>
        <translation>Der Name ist vergeben: übernehmen oder anderen Namen verwenden</translation>
    </message>
    <message>
        <source>Resources without an estate: not searched</source>
        <translation>Ressourcen ohne Bestand: nicht gesucht</translation>
    </message>
    <message>
        <source>Resources without an estate, of the searched types (%1)</source>
        <translation>Ressourcen ohne Bestand, nur durchsuchte Typen (%1)</translation>
    </message>
    <message>
        <source>Use the filter to see more</source>
        <translation>Filtern Sie, um weitere zu sehen</translation>
    </message>
    <message>
        <source>Searched types: %1.</source>
        <translation>Durchsuchte Typen: %1.</translation>
    </message>
    <message>
        <source>Resources of estate %2: %1.</source>
        <translation>Ressourcen des Bestands %2: %1.</translation>
    </message>
</context>
<context>
    <name>csis::stateless::FolderForm</name>
    <message>
        <source>A folder with .tf files</source>
        <translation>Ein Ordner mit .tf-Dateien</translation>
    </message>
    <message>
        <source>The name in the ownership tags. Always use the same name for this folder.</source>
        <translation>Der Name in den Besitz-Tags. Verwenden Sie für diesen Ordner immer denselben Namen.</translation>
    </message>
    <message>
        <source>Cloud: your AWS account</source>
        <translation>Cloud: Ihr AWS-Konto</translation>
    </message>
    <message>
        <source>Choose a target</source>
        <translation>Ziel wählen</translation>
    </message>
    <message>
        <source>Default credentials</source>
        <translation>Standard-Zugangsdaten</translation>
    </message>
    <message>
        <source>Used by provider blocks that name no profile</source>
        <translation>Gilt für Provider-Blöcke, die kein Profil nennen</translation>
    </message>
    <message>
        <source>Lets only one apply run at a time. Requires a record store.</source>
        <translation>Verhindert gleichzeitiges Anwenden. Erfordert eine Datensatzablage.</translation>
    </message>
    <message>
        <source>NAME=VALUE, one per line</source>
        <translation>NAME=WERT, eine pro Zeile</translation>
    </message>
    <message>
        <source>One per line</source>
        <translation>Eine pro Zeile</translation>
    </message>
    <message>
        <source>Folder setting, or destroy</source>
        <translation>Ordnereinstellung, sonst löschen</translation>
    </message>
    <message>
        <source>Destroy, if allowed</source>
        <translation>Löschen, falls erlaubt</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Behalten</translation>
    </message>
    <message>
        <source>Keep and report</source>
        <translation>Behalten und melden</translation>
    </message>
    <message>
        <source>Release from the estate</source>
        <translation>Aus dem Bestand freigeben</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation>&amp;Ordner</translation>
    </message>
    <message>
        <source>&amp;Estate</source>
        <translation>&amp;Bestand</translation>
    </message>
    <message>
        <source>&amp;Target</source>
        <translation>&amp;Ziel</translation>
    </message>
    <message>
        <source>A&amp;WS profile</source>
        <translation>A&amp;WS-Profil</translation>
    </message>
    <message>
        <source>&amp;Record store (optional)</source>
        <translation>&amp;Datensatzablage (optional)</translation>
    </message>
    <message>
        <source>&amp;Variables</source>
        <translation>&amp;Variablen</translation>
    </message>
    <message>
        <source>Varia&amp;ble files</source>
        <translation>Variablenda&amp;teien</translation>
    </message>
    <message>
        <source>Resources &amp;no longer declared</source>
        <translation>&amp;Nicht mehr deklarierte Ressourcen</translation>
    </message>
    <message>
        <source>Browse: %1</source>
        <translation>Auswählen: %1</translation>
    </message>
    <message>
        <source>Sandbox of %1</source>
        <translation>Sandbox von %1</translation>
    </message>
    <message>
        <source>%1 (set in the folder)</source>
        <translation>%1 (im Ordner festgelegt)</translation>
    </message>
    <message>
        <source>A name for these resources</source>
        <translation>Ein Name für diese Ressourcen</translation>
    </message>
    <message>
        <source>Directory or s3://BUCKET/PREFIX</source>
        <translation>Verzeichnis oder s3://BUCKET/PREFIX</translation>
    </message>
    <message>
        <source>Take a lease while applying</source>
        <translation>Beim Anwenden sperren</translation>
    </message>
    <message>
        <source>Search for resources to adopt</source>
        <translation>Ressourcen zur Übernahme suchen</translation>
    </message>
    <message>
        <source>First store of an existing estate</source>
        <translation>Erste Ablage eines bestehenden Bestands</translation>
    </message>
    <message>
        <source>Records the resources that exist (--init-records), in the folder if no store is named. Do not use this if the store was lost and you have a backup.</source>
        <translation>Erfasst die vorhandenen Ressourcen (--init-records), im Ordner, falls keine Ablage genannt ist. Nicht verwenden, wenn die Ablage verloren ging und es eine Sicherung gibt.</translation>
    </message>
</context>
<context>
    <name>csis::stateless::FolderWindow</name>
    <message>
        <source>Problems</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>The command is running</source>
        <translation>Der Befehl läuft</translation>
    </message>
    <message>
        <source>Check reads the folder and lists what stateless mode does not support. It needs no credentials.</source>
        <translation>„Prüfen“ liest den Ordner und listet auf, was der zustandslose Modus nicht unterstützt. Zugangsdaten sind nicht nötig.</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Wird geprüft…</translation>
    </message>
    <message>
        <source>The apply is already stopping. Forcing it can leave resources without ownership tags or records.</source>
        <translation>Das Anwenden wird bereits gestoppt. Ein erzwungener Stopp kann Ressourcen ohne Besitz-Tags oder Datensätze hinterlassen.</translation>
    </message>
    <message>
        <source>Force stop</source>
        <translation>Stopp erzwingen</translation>
    </message>
    <message>
        <source>Stopping after the current operations…</source>
        <translation>Wird nach den laufenden Vorgängen gestoppt…</translation>
    </message>
    <message>
        <source>Stopped. Nothing was changed.</source>
        <translation>Gestoppt. Nichts wurde geändert.</translation>
    </message>
    <message>
        <source>Enter an estate name. It marks the resources of this folder, so use the same name every time.</source>
        <translation>Geben Sie einen Bestandsnamen ein. Er kennzeichnet die Ressourcen dieses Ordners; verwenden Sie daher immer denselben.</translation>
    </message>
    <message>
        <source>This folder cannot run in stateless mode. Fix the errors and check again.</source>
        <translation>Dieser Ordner eignet sich nicht für den zustandslosen Modus. Beheben Sie die Fehler und prüfen Sie erneut.</translation>
    </message>
    <message>
        <source>No errors, %1 undecided. Plan to decide.</source>
        <translation>Keine Fehler, %1 offen. Ein Plan klärt die offenen Punkte.</translation>
    </message>
    <message>
        <source>This folder can run in stateless mode.</source>
        <translation>Dieser Ordner eignet sich für den zustandslosen Modus.</translation>
    </message>
    <message>
        <source>Blocked: a resource with the same name already exists. Adopt it or use another name, then plan again.</source>
        <translation>Blockiert: Eine Ressource mit diesem Namen existiert bereits. Übernehmen Sie sie oder verwenden Sie einen anderen Namen, und planen Sie erneut.</translation>
    </message>
    <message>
        <source>The gate blocked this plan. Allow each blocked change or edit the configuration, then plan again.</source>
        <translation>Das Gate hat diesen Plan blockiert. Erlauben Sie jede blockierte Änderung oder ändern Sie die Konfiguration, und planen Sie erneut.</translation>
    </message>
    <message>
        <source>Adoption</source>
        <translation>Übernahme</translation>
    </message>
    <message>
        <source>This plan is out of date. Plan again to include your choices.</source>
        <translation>Dieser Plan ist veraltet. Planen Sie erneut, damit Ihre Auswahl berücksichtigt wird.</translation>
    </message>
    <message>
        <source>Stateless mode finds resources by their tags and ignores the folder&apos;s state. Choose a folder and an estate, then plan. Nothing changes until you confirm an apply.</source>
        <translation>Der zustandslose Modus findet Ressourcen anhand ihrer Tags und ignoriert die Zustandsdatei des Ordners. Wählen Sie Ordner und Bestand und planen Sie dann. Nichts ändert sich, bevor Sie das Anwenden bestätigen.</translation>
    </message>
    <message>
        <source>no real cloud</source>
        <translation>keine echte Cloud</translation>
    </message>
    <message>
        <source>your AWS account</source>
        <translation>Ihr AWS-Konto</translation>
    </message>
    <message>
        <source>Terraform folder</source>
        <translation>Terraform-Ordner</translation>
    </message>
    <message>
        <source>An apply is running. The window can close when it has succeeded. To end it early, use Stop.</source>
        <translation>Ein Plan wird gerade angewendet. Das Fenster kann sich nach erfolgreichem Abschluss schließen. Mit „Stopp“ brechen Sie vorher ab.</translation>
    </message>
    <message>
        <source>Close when finished</source>
        <translation>Nach Abschluss schließen</translation>
    </message>
    <message>
        <source>&amp;Check</source>
        <translation>&amp;Prüfen</translation>
    </message>
    <message>
        <source>&amp;Plan</source>
        <translation>P&amp;lanen</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Stopp</translation>
    </message>
    <message>
        <source>Allow destroy</source>
        <translation>Löschen erlauben</translation>
    </message>
    <message>
        <source>It is deleted with its data</source>
        <translation>Sie wird samt Daten gelöscht</translation>
    </message>
    <message>
        <source>Ignore</source>
        <translation>Ignorieren</translation>
    </message>
    <message>
        <source>It stays; someone else manages it</source>
        <translation>Sie bleibt; jemand anderes verwaltet sie</translation>
    </message>
    <message>
        <source>Allow change</source>
        <translation>Änderung erlauben</translation>
    </message>
    <message>
        <source>Blocked changes</source>
        <translation>Blockierte Änderungen</translation>
    </message>
    <message>
        <source>Your decision</source>
        <translation>Ihre Entscheidung</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Ressource</translation>
    </message>
    <message>
        <source>Consequence</source>
        <translation>Folge</translation>
    </message>
    <message>
        <source>Plan and apply…</source>
        <translation>Planen und anwenden …</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Prüfung</translation>
    </message>
    <message>
        <source>cs-image-system ended without a result.</source>
        <translation>cs-image-system wurde ohne Ergebnis beendet.</translation>
    </message>
    <message>
        <source>Adoption (%1)</source>
        <translation>Übernahme (%1)</translation>
    </message>
    <message>
        <source>Plan and &amp;apply…</source>
        <translation>Planen und an&amp;wenden …</translation>
    </message>
    <message>
        <source>States (*.tfstate);;All files (*)</source>
        <translation>Zustände (*.tfstate);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>&amp;Import a state…</source>
        <translation>Zustand &amp;importieren …</translation>
    </message>
    <message>
        <source>Import a state</source>
        <translation>Zustand importieren</translation>
    </message>
    <message>
        <source>&amp;Export a state…</source>
        <translation>Zustand &amp;exportieren …</translation>
    </message>
    <message>
        <source>Export a state</source>
        <translation>Zustand exportieren</translation>
    </message>
    <message>
        <source>&amp;Destroy the estate…</source>
        <translation>Bestand &amp;löschen …</translation>
    </message>
    <message>
        <source>Exporting the state…</source>
        <translation>Der Zustand wird exportiert …</translation>
    </message>
    <message>
        <source>The state is imported. Stop using it: an ordinary apply would remove the ownership tags.</source>
        <translation>Der Zustand ist importiert. Verwenden Sie ihn nicht weiter: Ein gewöhnliches Anwenden würde die Besitz-Tags entfernen.</translation>
    </message>
    <message>
        <source>Exported the state to %1. It can contain secrets. Load it with `tofu state push`.</source>
        <translation>Der Zustand wurde nach %1 exportiert. Er kann Geheimnisse enthalten. Laden Sie ihn mit `tofu state push`.</translation>
    </message>
    <message>
        <source>This folder needs a record store. Set one up in the folder, or enter the one that your team shares.</source>
        <translation>Dieser Ordner braucht eine Datensatzablage. Richten Sie eine im Ordner ein oder geben Sie die Ihres Teams an.</translation>
    </message>
    <message>
        <source>&amp;More</source>
        <translation>&amp;Mehr</translation>
    </message>
    <message>
        <source>Set up records and apply…</source>
        <translation>Ablage einrichten und anwenden …</translation>
    </message>
</context>
<context>
    <name>csis::stateless::ReportView</name>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Undecided until you plan</source>
        <translation>Offen bis zum Plan</translation>
    </message>
    <message>
        <source>No errors, and nothing undecided.</source>
        <translation>Keine Fehler und keine offenen Punkte.</translation>
    </message>
</context>
<context>
    <name>csis::stateserver::LoginForm</name>
    <message>
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Zertifikate</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Path to a PEM file</source>
        <translation>Pfad einer PEM-Datei</translation>
    </message>
    <message>
        <source>CA certificate</source>
        <translation>CA-Zertifikat</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>Client-Zertifikat</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>Client-Schlüssel</translation>
    </message>
</context>
<context>
    <name>csis::stateserver::StateServerController</name>
    <message>
        <source>The server may already have made the change. Refresh to check.</source>
        <translation>Der Server hat die Änderung möglicherweise schon ausgeführt. Aktualisieren Sie zur Kontrolle die Ansicht.</translation>
    </message>
    <message>
        <source>Restored %1 as serial %2. Run a plan to compare it with your infrastructure.</source>
        <translation>%1 wurde mit Seriennummer %2 wiederhergestellt. Ein Plan vergleicht den Zustand mit Ihrer Infrastruktur.</translation>
    </message>
    <message>
        <source>Unlocked %1.</source>
        <translation>%1 wurde entsperrt.</translation>
    </message>
</context>
<context>
    <name>csis::stateserver::StateServerPanel</name>
    <message>
        <source>Not connected</source>
        <translation>Nicht verbunden</translation>
    </message>
    <message>
        <source>Connect to a csis-state-server to see its states, locks and version history.</source>
        <translation>Verbinden Sie sich mit einem csis-state-server, um Zustände, Sperren und Versionen zu sehen.</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Filter states</source>
        <translation>Zustände filtern</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Force Unlock…</source>
        <translation>Entsperren erzwingen …</translation>
    </message>
    <message>
        <source>Roll Back…</source>
        <translation>Zurücksetzen …</translation>
    </message>
    <message>
        <source>Make the selected earlier version current. The state must be unlocked.</source>
        <translation>Macht die gewählte frühere Version zur aktuellen. Der Zustand muss entsperrt sein.</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>States</source>
        <translation>Zustände</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Serial</source>
        <translation>Seriennummer</translation>
    </message>
    <message>
        <source>Written</source>
        <translation>Geschrieben</translation>
    </message>
    <message>
        <source>By</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>Sperre</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message>
        <source>Select one version to compare it with the newest, or two to compare them.</source>
        <translation>Wählen Sie eine Version zum Vergleich mit der neuesten oder zwei zum Vergleich miteinander.</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Nachher</translation>
    </message>
    <message>
        <source>Waiting for the server</source>
        <translation>Warte auf den Server</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>Gelöscht</translation>
    </message>
    <message>
        <source>%1 since %2 (%3)</source>
        <translation>%1 seit %2 (%3)</translation>
    </message>
    <message>
        <source>The server has no states that this user can read.</source>
        <translation>Der Server hat keine Zustände, die dieser Benutzer lesen darf.</translation>
    </message>
    <message>
        <source>%1 (current)</source>
        <translation>%1 (aktuell)</translation>
    </message>
    <message>
        <source>Added</source>
        <translation>Hinzugefügt</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Entfernt</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>Geändert</translation>
    </message>
    <message>
        <source>No differences in resources or outputs.</source>
        <translation>Keine Unterschiede bei Ressourcen oder Ausgaben.</translation>
    </message>
    <message>
        <source>The list is truncated. Run csis-state-server diff to see every change.</source>
        <translation>Die Liste ist gekürzt. csis-state-server diff zeigt alle Änderungen.</translation>
    </message>
    <message>
        <source>Undelete…</source>
        <translation>Wiederherstellen …</translation>
    </message>
    <message>
        <source>Changes from serial %1 to serial %2</source>
        <translation>Änderungen von Seriennummer %1 zu %2</translation>
    </message>
    <message>
        <source>Undelete</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message>
        <source>Roll Back</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Make serial %1 the current state of %2?

This does not change any infrastructure. Resources created after that version will no longer be tracked. Newer versions stay in the history.</source>
        <translation>Seriennummer %1 zum aktuellen Zustand von %2 machen?

Die Infrastruktur wird nicht geändert. Nach dieser Version erstellte Ressourcen werden nicht mehr erfasst. Neuere Versionen bleiben im Verlauf.</translation>
    </message>
    <message>
        <source>Force Unlock</source>
        <translation>Entsperren erzwingen</translation>
    </message>
    <message>
        <source>Release the lock that %1 holds on %2?

Make sure that the operation has stopped. If it is still running, it will not be able to save its state.</source>
        <translation>Die Sperre von %1 auf %2 aufheben?

Stellen Sie sicher, dass der Vorgang beendet ist. Läuft er noch, kann er seinen Zustand nicht speichern.</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>Verloren</translation>
    </message>
</context>
<context>
    <name>csis::studio::BackgroundCommand</name>
    <message>
        <source>Cannot start cs-image-system: %1</source>
        <translation>cs-image-system lässt sich nicht starten: %1</translation>
    </message>
</context>
<context>
    <name>csis::studio::CommandController</name>
    <message>
        <source>Cannot start cs-image-system: %1</source>
        <translation>cs-image-system lässt sich nicht starten: %1</translation>
    </message>
</context>
<context>
    <name>csis::studio::CommandLauncher</name>
    <message>
        <source>reading…</source>
        <translation>liest…</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>%1 exists only in the sandbox. Take it out of the YAML before you share the project or apply it to AWS.</source>
        <translation>%1 gibt es nur in der Sandbox. Entfernen Sie den Snapshot aus dem YAML, bevor Sie das Projekt teilen oder in AWS anwenden.</translation>
    </message>
    <message>
        <source>Take back</source>
        <translation>Zurücknehmen</translation>
    </message>
</context>
<context>
    <name>csis::studio::Controller</name>
    <message>
        <source>Save as</source>
        <translation>Speichern unter</translation>
    </message>
    <message>
        <source>%1 was not saved: %2</source>
        <translation>%1 wurde nicht gespeichert: %2</translation>
    </message>
    <message>
        <source>Add overlay</source>
        <translation>Overlay hinzufügen</translation>
    </message>
    <message>
        <source>YAML files (*.yaml *.yml)</source>
        <translation>YAML-Dateien (*.yaml *.yml)</translation>
    </message>
    <message>
        <source>State server</source>
        <translation>Zustandsserver</translation>
    </message>
    <message>
        <source>A run is active. Stop it, or wait for it to finish, before you leave this project.</source>
        <translation>Ein Lauf ist aktiv. Stoppen Sie ihn oder warten Sie sein Ende ab, bevor Sie dieses Projekt verlassen.</translation>
    </message>
    <message>
        <source>Checking the account…</source>
        <translation>Konto wird geprüft …</translation>
    </message>
    <message>
        <source>The account check has finished. See Problems for the results.</source>
        <translation>Die Kontoprüfung ist abgeschlossen. Die Ergebnisse stehen unter „Probleme“.</translation>
    </message>
    <message>
        <source>The run&apos;s files are in %1</source>
        <translation>Die Dateien des Laufs liegen in %1</translation>
    </message>
    <message>
        <source>SSH public key</source>
        <translation>Öffentlicher SSH-Schlüssel</translation>
    </message>
    <message>
        <source>Public keys (*.pub)</source>
        <translation>Öffentliche Schlüssel (*.pub)</translation>
    </message>
    <message>
        <source>Stay open</source>
        <translation>Geöffnet lassen</translation>
    </message>
    <message>
        <source>Studio saves and closes when the run has finished.</source>
        <translation>Studio speichert und schließt, sobald der Lauf beendet ist.</translation>
    </message>
    <message>
        <source>Where is the project now?</source>
        <translation>Wo liegt das Projekt jetzt?</translation>
    </message>
    <message>
        <source>The project is ready. Add what your team needs, and then review and apply it.</source>
        <translation>Das Projekt ist bereit. Fügen Sie hinzu, was Ihr Team braucht. Prüfen Sie es dann und wenden Sie es an.</translation>
    </message>
    <message>
        <source>Studio stays open, because the run did not succeed.</source>
        <translation>Studio bleibt offen, weil der Lauf nicht erfolgreich war.</translation>
    </message>
    <message>
        <source>Studio stays open, because a dialog was open when the run finished.</source>
        <translation>Studio bleibt offen, weil am Ende des Laufs ein Dialog offen war.</translation>
    </message>
</context>
<context>
    <name>csis::studio::PriceController</name>
    <message>
        <source>Update prices</source>
        <translation>Preise aktualisieren</translation>
    </message>
    <message>
        <source>Fetches on-demand prices from the AWS Price List.</source>
        <translation>Ruft On-Demand-Preise aus der AWS-Preisliste ab.</translation>
    </message>
    <message>
        <source>Prices come from AWS. Select the Cloud target to update them.</source>
        <translation>Die Preise kommen von AWS. Wählen Sie das Ziel „Cloud“, um sie zu aktualisieren.</translation>
    </message>
</context>
<context>
    <name>csis::studio::RunController</name>
    <message>
        <source>The run could not start: %1</source>
        <translation>Der Lauf konnte nicht starten: %1</translation>
    </message>
    <message>
        <source>Cannot find cs-image-system. Install it next to Studio or on PATH.</source>
        <translation>cs-image-system wurde nicht gefunden. Installieren Sie es neben Studio oder im PATH.</translation>
    </message>
    <message>
        <source>Following a run that was started outside this window.</source>
        <translation>Ein außerhalb dieses Fensters gestarteter Lauf wird verfolgt.</translation>
    </message>
    <message>
        <source>Your colleagues&apos; changes are being merged. Start the run when that has finished.</source>
        <translation>Die Änderungen des Teams werden gerade zusammengeführt. Starten Sie den Lauf danach.</translation>
    </message>
</context>
<context>
    <name>csis::studio::SharingController</name>
    <message>
        <source>A run is active. Wait for it to finish, because it writes meta-state.</source>
        <translation>Ein Lauf ist aktiv. Warten Sie sein Ende ab, denn er schreibt den Meta-Zustand.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Update the project</source>
        <translation>Projekt aktualisieren</translation>
    </message>
    <message>
        <source>Update %1</source>
        <translation>%1 aktualisieren</translation>
    </message>
    <message>
        <source>Everything is shared already.</source>
        <translation>Alles ist bereits geteilt.</translation>
    </message>
    <message>
        <source>The state stays on this computer, so colleagues can edit this project but must not apply it.</source>
        <translation>Der Zustand bleibt auf diesem Computer. Andere können das Projekt bearbeiten, dürfen es aber nicht anwenden.</translation>
    </message>
    <message>
        <source>Your changes are committed. To share them, add a repository.</source>
        <translation>Ihre Änderungen sind committet. Geben Sie ein Repository an, um sie zu teilen.</translation>
    </message>
    <message>
        <source>Your changes are shared.</source>
        <translation>Ihre Änderungen sind geteilt.</translation>
    </message>
    <message>
        <source>Getting the changes…</source>
        <translation>Änderungen werden geholt…</translation>
    </message>
    <message>
        <source>The changes are merged. You have both applied, so update the meta-state with the Cloud target.</source>
        <translation>Die Änderungen sind zusammengeführt. Beide Seiten haben angewendet; aktualisieren Sie deshalb den Meta-Zustand mit dem Ziel Cloud.</translation>
    </message>
    <message>
        <source>There are no new changes.</source>
        <translation>Es gibt keine neuen Änderungen.</translation>
    </message>
    <message numerus="yes">
        <source>Got %n change(s).</source>
        <translation>
            <numerusform>%n Änderung geholt.</numerusform>
            <numerusform>%n Änderungen geholt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Open a shared project</source>
        <translation>Geteiltes Projekt öffnen</translation>
    </message>
    <message>
        <source>Address of the team&apos;s git repository:</source>
        <translation>Adresse des git-Repositorys des Teams:</translation>
    </message>
    <message>
        <source>Directory to put the project in</source>
        <translation>Verzeichnis für das Projekt</translation>
    </message>
    <message>
        <source>Getting the project…</source>
        <translation>Projekt wird geholt…</translation>
    </message>
    <message>
        <source>Nothing was merged.</source>
        <translation>Es wurde nichts zusammengeführt.</translation>
    </message>
</context>
<context>
    <name>csis::studio::StatelessController</name>
    <message>
        <source>Cannot start cs-image-system: %1</source>
        <translation>cs-image-system lässt sich nicht starten: %1</translation>
    </message>
    <message>
        <source>Cannot find cs-image-system. Install it next to Studio or on PATH.</source>
        <translation>cs-image-system wurde nicht gefunden. Installieren Sie es neben Studio oder im PATH.</translation>
    </message>
</context>
<context>
    <name>csis::templates</name>
    <message>
        <source>`%1` leads back to this text; the text is left as it is written</source>
        <translation>`%1` führt zu diesem Text zurück; der Text bleibt, wie er geschrieben ist</translation>
    </message>
    <message>
        <source>%1 names nothing here; the text is left as it is written</source>
        <translation>%1 nennt hier nichts; der Text bleibt, wie er geschrieben ist</translation>
    </message>
    <message>
        <source>a key of a mapping must be a text</source>
        <translation>ein Schlüssel einer Zuordnung muss ein Text sein</translation>
    </message>
    <message>
        <source>`%1` names nothing here, so that the default always counts</source>
        <translation>`%1` nennt hier nichts, also gilt immer die Vorgabe</translation>
    </message>
    <message>
        <source>the filter `%1` needs %2, and this is %3</source>
        <translation>der Filter `%1` braucht %2, und dies ist %3</translation>
    </message>
    <message>
        <source>this number is too large</source>
        <translation>diese Zahl ist zu groß</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>eine Liste</translation>
    </message>
    <message>
        <source>a text, a list or a mapping</source>
        <translation>ein Text, eine Liste oder eine Zuordnung</translation>
    </message>
    <message>
        <source>the filter `%1` is not understood</source>
        <translation>der Filter `%1` wird nicht verstanden</translation>
    </message>
    <message>
        <source>the argument `%1` of the filter `%2` is not understood</source>
        <translation>das Argument `%1` des Filters `%2` wird nicht verstanden</translation>
    </message>
    <message>
        <source>the filter `%1` has no argument `%2` here</source>
        <translation>der Filter `%1` hat hier kein Argument `%2`</translation>
    </message>
    <message>
        <source>the filter `%1` takes no argument</source>
        <translation>der Filter `%1` nimmt kein Argument</translation>
    </message>
    <message>
        <source>the filter `%1` takes no more than %2</source>
        <translation>der Filter `%1` nimmt nicht mehr als %2</translation>
    </message>
    <message>
        <source>the filter `%1` needs an argument `%2`</source>
        <translation>der Filter `%1` braucht ein Argument `%2`</translation>
    </message>
    <message>
        <source>the argument `count` of the filter `replace` must be a number</source>
        <translation>das Argument `count` des Filters `replace` muss eine Zahl sein</translation>
    </message>
    <message>
        <source>`{% raw %}` is not understood; write {{ &apos;{{&apos; }} for two braces</source>
        <translation>`{% raw %}` wird nicht verstanden; schreiben Sie {{ &apos;{{&apos; }} für zwei Klammern</translation>
    </message>
    <message>
        <source>a number does not begin with 0</source>
        <translation>eine Zahl beginnt nicht mit 0</translation>
    </message>
    <message>
        <source>the text that begins here has no closing %1</source>
        <translation>der Text, der hier beginnt, hat kein schließendes %1</translation>
    </message>
    <message>
        <source>&apos;%1&apos; means nothing in a template</source>
        <translation>„%1“ bedeutet in einer Vorlage nichts</translation>
    </message>
    <message>
        <source>nothing is open that &apos;%1&apos; closes</source>
        <translation>nichts ist offen, das „%1“ schließt</translation>
    </message>
    <message>
        <source>this divides by zero</source>
        <translation>das teilt durch null</translation>
    </message>
    <message>
        <source>`%1` cannot take %2 and %3</source>
        <translation>`%1` kann %2 und %3 nicht nehmen</translation>
    </message>
    <message>
        <source>; `~` joins anything as text</source>
        <translation>; `~` fügt alles als Text zusammen</translation>
    </message>
    <message>
        <source>; `| int` makes a number of a text</source>
        <translation>; `| int` macht aus einem Text eine Zahl</translation>
    </message>
    <message>
        <source>filling in a text with `%` is not understood; join texts with `~`</source>
        <translation>das Füllen eines Textes mit `%` wird nicht verstanden; fügen Sie Texte mit `~` zusammen</translation>
    </message>
    <message>
        <source>this makes a list that is too large</source>
        <translation>das ergibt eine zu große Liste</translation>
    </message>
    <message>
        <source>`%1` cannot take %2</source>
        <translation>`%1` kann %2 nicht nehmen</translation>
    </message>
    <message>
        <source>something is missing before `%1`</source>
        <translation>vor `%1` fehlt etwas</translation>
    </message>
    <message>
        <source>`%1` is not expected here</source>
        <translation>`%1` wird hier nicht erwartet</translation>
    </message>
    <message>
        <source>a tuple (values with commas between them) is not understood; write a list: [a, b]</source>
        <translation>ein Tupel (Werte mit Kommas dazwischen) wird nicht verstanden; schreiben Sie eine Liste: [a, b]</translation>
    </message>
    <message>
        <source>an empty tuple is not understood; write a list: []</source>
        <translation>ein leeres Tupel wird nicht verstanden; schreiben Sie eine Liste: []</translation>
    </message>
    <message>
        <source>a call, `%1(…)`, is not understood; write the filter `| %1`</source>
        <translation>ein Aufruf, `%1(…)`, wird nicht verstanden; schreiben Sie den Filter `| %1`</translation>
    </message>
    <message>
        <source>a call, `get(…)`, is not understood; write [&apos;key&apos;], and `| default(…)` for what is not there</source>
        <translation>ein Aufruf, `get(…)`, wird nicht verstanden; schreiben Sie [&apos;key&apos;], und `| default(…)` für das, was fehlt</translation>
    </message>
    <message>
        <source>a call, `%1(…)`, is not understood</source>
        <translation>ein Aufruf, `%1(…)`, wird nicht verstanden</translation>
    </message>
    <message>
        <source>a call is not understood</source>
        <translation>ein Aufruf wird nicht verstanden</translation>
    </message>
    <message>
        <source>`loop.%1` is not understood; there are %2</source>
        <translation>`loop.%1` wird nicht verstanden; es gibt %2</translation>
    </message>
    <message>
        <source>a slice, `[from:to]`, is not understood</source>
        <translation>ein Ausschnitt, `[von:bis]`, wird nicht verstanden</translation>
    </message>
    <message>
        <source>; there are %1</source>
        <translation>; es gibt %1</translation>
    </message>
    <message>
        <source>arguments from a list or mapping, `*` and `**`, are not understood</source>
        <translation>Argumente aus einer Liste oder Zuordnung, `*` und `**`, werden nicht verstanden</translation>
    </message>
    <message>
        <source>the test `is %1` is not understood</source>
        <translation>die Probe `is %1` wird nicht verstanden</translation>
    </message>
    <message>
        <source>; there are `is defined` and `is not defined`</source>
        <translation>; es gibt `is defined` und `is not defined`</translation>
    </message>
    <message>
        <source>; write `%1`</source>
        <translation>; schreiben Sie `%1`</translation>
    </message>
    <message>
        <source>`%1` has no value here, and is written as None; `%1 or &apos;&apos;` writes nothing</source>
        <translation>`%1` hat hier keinen Wert und wird als None geschrieben; `%1 or &apos;&apos;` schreibt nichts</translation>
    </message>
    <message>
        <source>a loop needs a list, and this is %1</source>
        <translation>eine Schleife braucht eine Liste, und dies ist %1</translation>
    </message>
    <message>
        <source>a statement begins with a word: `{% if … %}`, `{% for … %}`</source>
        <translation>eine Anweisung beginnt mit einem Wort: `{% if … %}`, `{% for … %}`</translation>
    </message>
    <message>
        <source>the statement `{% %1 %}` is not understood; there are `if` and `for`</source>
        <translation>die Anweisung `{% %1 %}` wird nicht verstanden; es gibt `if` und `for`</translation>
    </message>
    <message>
        <source>`{% %1 %}` belongs to nothing that is open</source>
        <translation>`{% %1 %}` gehört zu nichts, was offen ist</translation>
    </message>
    <message>
        <source>the statement `{% %1 %}` is not understood</source>
        <translation>die Anweisung `{% %1 %}` wird nicht verstanden</translation>
    </message>
    <message>
        <source>; there are `if` and `for`</source>
        <translation>; es gibt `if` und `for`</translation>
    </message>
    <message>
        <source>`{% %1 %}` has no `{% %2 %}`</source>
        <translation>`{% %1 %}` hat kein `{% %2 %}`</translation>
    </message>
    <message>
        <source>`loop` is the loop&apos;s own word; give the entry another name</source>
        <translation>`loop` ist das eigene Wort der Schleife; geben Sie dem Eintrag einen anderen Namen</translation>
    </message>
    <message>
        <source>several names of a loop are not understood; write one, and take its parts: x[0], x[1]</source>
        <translation>mehrere Namen einer Schleife werden nicht verstanden; schreiben Sie einen, und nehmen Sie seine Teile: x[0], x[1]</translation>
    </message>
    <message>
        <source>`for` is followed by a name: `{% for x in list %}`</source>
        <translation>auf `for` folgt ein Name: `{% for x in list %}`</translation>
    </message>
    <message>
        <source>`for %1` is followed by `in` and a list</source>
        <translation>auf `for %1` folgen `in` und eine Liste</translation>
    </message>
    <message>
        <source>a loop with `if` is not understood; put `{% if … %}` inside of it</source>
        <translation>eine Schleife mit `if` wird nicht verstanden; setzen Sie `{% if … %}` hinein</translation>
    </message>
    <message>
        <source>a loop that is `recursive` is not understood</source>
        <translation>eine Schleife mit `recursive` wird nicht verstanden</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>none</source>
        <translation>none</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>eine Zahl</translation>
    </message>
    <message>
        <source>a text</source>
        <translation>ein Text</translation>
    </message>
    <message>
        <source>an item</source>
        <translation>ein Objekt</translation>
    </message>
    <message>
        <source>a mapping</source>
        <translation>eine Zuordnung</translation>
    </message>
    <message>
        <source>`%1` leads through too many texts that are templates themselves; the text is left as it is written</source>
        <translation>`%1` führt durch zu viele Texte, die selbst Vorlagen sind; der Text bleibt, wie er geschrieben ist</translation>
    </message>
    <message>
        <source>this template exceeds the output or step limit; make it shorter</source>
        <translation>diese Vorlage überschreitet das Ausgabe- oder Schrittlimit; kürzen Sie sie</translation>
    </message>
    <message>
        <source>an encrypted value cannot be used as an index</source>
        <translation>ein verschlüsselter Wert kann nicht als Index dienen</translation>
    </message>
    <message>
        <source>an encrypted value cannot be indexed or sliced</source>
        <translation>ein verschlüsselter Wert lässt sich nicht indizieren oder zerteilen</translation>
    </message>
    <message>
        <source>the resulting string is too large</source>
        <translation>die entstehende Zeichenkette ist zu groß</translation>
    </message>
    <message>
        <source>`%1` has no `%2`; for literal braces, write {{ &apos;%1&apos; }}</source>
        <translation>`%1` hat kein `%2`; für wörtliche Klammern schreiben Sie {{ &apos;%1&apos; }}</translation>
    </message>
    <message>
        <source>the result of this power is not a real number</source>
        <translation>das Ergebnis dieser Potenz ist keine reelle Zahl</translation>
    </message>
    <message>
        <source>this value is encrypted: a template can only output or concatenate it</source>
        <translation>dieser Wert ist verschlüsselt: eine Vorlage kann ihn nur ausgeben oder verketten</translation>
    </message>
    <message>
        <source>this expression is too deep; split it</source>
        <translation>dieser Ausdruck ist zu tief verschachtelt; teilen Sie ihn auf</translation>
    </message>
    <message>
        <source>`{{ }}` is empty; add an expression or remove it</source>
        <translation>`{{ }}` ist leer; ergänzen Sie einen Ausdruck oder entfernen Sie es</translation>
    </message>
    <message>
        <source>statements are nested too deeply</source>
        <translation>die Anweisungen sind zu tief verschachtelt</translation>
    </message>
    <message>
        <source>only `{% endif %}` can follow the `{% else %}` branch</source>
        <translation>auf den Zweig `{% else %}` darf nur `{% endif %}` folgen</translation>
    </message>
    <message>
        <source>a boolean</source>
        <translation>ein Wahrheitswert</translation>
    </message>
    <message>
        <source>`.` is not expected here; two braces start a template, so write {{ &apos;{{&apos; }} to keep them as text</source>
        <translation>`.` wird hier nicht erwartet; zwei geschweifte Klammern beginnen ein Template, schreiben Sie also {{ &apos;{{&apos; }}, um sie als Text zu behalten</translation>
    </message>
</context>
<context>
    <name>csis::terraform</name>
    <message>
        <source>has a part in it</source>
        <translation>hat einen Teil darin</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 weitere</translation>
    </message>
    <message>
        <source>Saves the plan to a file, so that the gate and the apply use the same plan.</source>
        <translation>Speichert den Plan in einer Datei, damit derselbe Plan geprüft und angewendet wird.</translation>
    </message>
    <message>
        <source>The plan must show no changes at the new state location.</source>
        <translation>Am neuen Ort des Zustands darf der Plan keine Änderungen zeigen.</translation>
    </message>
    <message>
        <source>Replacement requested for: %1.</source>
        <translation>Ersetzung angefordert für: %1.</translation>
    </message>
    <message>
        <source>Blocks any destroy that the configuration does not request.</source>
        <translation>Blockiert jede Löschung, die die Konfiguration nicht anfordert.</translation>
    </message>
    <message>
        <source>Requested: %1.</source>
        <translation>Angefordert: %1.</translation>
    </message>
    <message>
        <source>A volume is detached only after it has been unmounted.</source>
        <translation>Ein Volume wird erst nach dem Aushängen getrennt.</translation>
    </message>
    <message>
        <source>Work outside the plan is listed with its resource IDs before anything is changed.</source>
        <translation>Arbeiten außerhalb des Plans werden mit ihren Ressourcen-IDs aufgelistet, bevor etwas geändert wird.</translation>
    </message>
    <message>
        <source>Acts on the resource ID that was listed with the plan.</source>
        <translation>Wirkt auf die mit dem Plan aufgelistete Ressourcen-ID.</translation>
    </message>
    <message>
        <source>Checks both locations and backs up the state before moving it to %1.</source>
        <translation>Prüft beide Orte und sichert den Zustand vor dem Verschieben nach %1.</translation>
    </message>
    <message>
        <source>Copies the state to its new location.</source>
        <translation>Kopiert den Zustand an seinen neuen Ort.</translation>
    </message>
    <message>
        <source>The next step removes entries from the state; the backup lets you undo that.</source>
        <translation>Der nächste Schritt entfernt Einträge aus dem Zustand; mit der Sicherung lässt sich das rückgängig machen.</translation>
    </message>
    <message>
        <source>Updates the state before planning.</source>
        <translation>Aktualisiert den Zustand vor dem Planen.</translation>
    </message>
    <message>
        <source>Initializes the directory with the current backend settings.</source>
        <translation>Initialisiert das Verzeichnis mit den aktuellen Backend-Einstellungen.</translation>
    </message>
    <message>
        <source>Prevents the gate from reading an old plan if planning fails.</source>
        <translation>Verhindert, dass das Gate einen alten Plan liest, falls das Planen fehlschlägt.</translation>
    </message>
    <message>
        <source>The plan at the new location showed no changes, so the migration is complete.</source>
        <translation>Der Plan am neuen Ort zeigte keine Änderungen, daher ist die Migration abgeschlossen.</translation>
    </message>
    <message>
        <source>Checks apply_%1 again, in case the configuration has changed.</source>
        <translation>Prüft apply_%1 erneut, falls sich die Konfiguration geändert hat.</translation>
    </message>
    <message>
        <source>Applies exactly the plan that passed the gate.</source>
        <translation>Wendet genau den Plan an, der das Gate bestanden hat.</translation>
    </message>
    <message>
        <source>Decrypts values into a directory that is never committed.</source>
        <translation>Entschlüsselt Werte in ein Verzeichnis, das nie committet wird.</translation>
    </message>
    <message>
        <source>This step reads decrypted values.</source>
        <translation>Dieser Schritt liest entschlüsselte Werte.</translation>
    </message>
    <message>
        <source>Formats the generated files.</source>
        <translation>Formatiert die erzeugten Dateien.</translation>
    </message>
    <message>
        <source>Installs providers and modules. A dry run does not access the state.</source>
        <translation>Installiert Provider und Module. Ein Probelauf greift nicht auf den Zustand zu.</translation>
    </message>
    <message>
        <source>Installs providers and modules, and configures the backend.</source>
        <translation>Installiert Provider und Module und konfiguriert das Backend.</translation>
    </message>
    <message>
        <source>Checks the generated files for errors before planning.</source>
        <translation>Prüft die erzeugten Dateien vor dem Planen auf Fehler.</translation>
    </message>
</context>
<context>
    <name>csis::tools</name>
    <message>
        <source>--locked: %1 cannot be written</source>
        <translation>--locked: %1 kann nicht geschrieben werden</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>%1 kann nicht geschrieben werden</translation>
    </message>
    <message>
        <source>could not read its version (`%1`): %2</source>
        <translation>die Fassung war nicht zu lesen (`%1`): %2</translation>
    </message>
    <message>
        <source>%1 could not parse a version from `%2`</source>
        <translation>%1 konnte aus `%2` keine Fassung lesen</translation>
    </message>
    <message>
        <source>--locked: another tofu-using command holds %1 (pid %2) -- one tofu process at a time fills a plugin cache; wait for it, or end it</source>
        <translation>--locked: ein anderer Befehl, der tofu benutzt, hält %1 (pid %2) -- nur ein tofu-Prozess zugleich füllt einen Cache; warten Sie auf ihn, oder beenden Sie ihn</translation>
    </message>
    <message>
        <source>Cannot run %1: %2</source>
        <translation>%1 lässt sich nicht ausführen: %2</translation>
    </message>
    <message>
        <source>The installation was cancelled.</source>
        <translation>Die Installation wurde abgebrochen.</translation>
    </message>
    <message>
        <source>Set-up failed: %1</source>
        <translation>Die Einrichtung ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>%1 contains no providers (CSIS_PROVIDER_MIRROR)</source>
        <translation>%1 enthält keine Provider (CSIS_PROVIDER_MIRROR)</translation>
    </message>
    <message>
        <source>it exited with code %1</source>
        <translation>es endete mit Exit-Code %1</translation>
    </message>
    <message>
        <source>OpenTofu is not installed yet. The first run downloads it.</source>
        <translation>OpenTofu ist noch nicht installiert. Der erste Lauf lädt es herunter.</translation>
    </message>
    <message>
        <source>it selects another state than the project&apos;s</source>
        <translation>sie wählt einen anderen State als den des Projekts</translation>
    </message>
    <message>
        <source>it decides whether ephemeral instances are planned</source>
        <translation>sie entscheidet, ob kurzlebige Instanzen geplant werden</translation>
    </message>
    <message>
        <source>its option %1 can change the state that is used or what is planned</source>
        <translation>ihre Option %1 kann ändern, welcher State verwendet oder was geplant wird</translation>
    </message>
    <message>
        <source>%1 is set, and %2. Run `unset %1` and try again.</source>
        <translation>Die Variable %1 ist gesetzt, und %2. Führen Sie `unset %1` aus und versuchen Sie es erneut.</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Edits a CSIS project, shows what it generates, and runs it.</source>
        <translation>Bearbeitet ein CSIS-Projekt, zeigt die erzeugten Dateien und führt es aus.</translation>
    </message>
    <message>
        <source>Project directory to open</source>
        <translation>Zu öffnendes Projektverzeichnis</translation>
    </message>
    <message>
        <source>Overlay file to apply to the project (repeatable)</source>
        <translation>Overlay-Datei für das Projekt (mehrfach möglich)</translation>
    </message>
</context>
</TS>
