<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-FileCopyrightText: CSIS Studio contributors -->
<!-- SPDX-License-Identifier: Apache-2.0 OR CC0-1.0 -->
<component type="desktop-application">
  <id>io.github.csis_studio.CsisStudio</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>Apache-2.0</project_license>
  <name>CSIS Studio</name>
  <summary>Machines and storage on AWS from one YAML tree</summary>
  <summary xml:lang="de">Maschinen und Speicher auf AWS aus einem YAML-Baum</summary>
  <developer id="io.github.csis_studio">
    <name>CSIS Studio contributors</name>
  </developer>
  <description>
    <p>Edit a tree of YAML files that declares instances and storage, see mistakes as you make them and the generated
      Terraform files as they change, then run it in a sandbox before any cloud hears of it.</p>
    <ul>
      <li>Problems, preview and effect follow every keystroke</li>
      <li>A gate refuses every destroy that nothing sanctions, and says why</li>
      <li>Saving keeps comments, quotes and line ends</li>
    </ul>
  </description>
  <launchable type="desktop-id">io.github.csis_studio.CsisStudio.desktop</launchable>
  <provides>
    <binary>cs-image-studio</binary>
  </provides>
  <categories>
    <category>Development</category>
  </categories>
  <branding>
    <color type="primary" scheme_preference="light">#cfe3ea</color>
    <color type="primary" scheme_preference="dark">#1d3a45</color>
  </branding>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="0.1.0" date="2026-11-30" type="development">
      <description>
        <p>The main job on a real tree: edit, preview, run, gate.</p>
      </description>
    </release>
  </releases>
</component>
