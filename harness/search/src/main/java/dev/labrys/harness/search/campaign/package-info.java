/// The engine for many runs. A [dev.labrys.harness.search.campaign.Campaign] performs a stream of
/// experiments within a budget and adds up their results, and
/// [dev.labrys.harness.search.campaign.CampaignOutcome] decides whether that sum passes. Hunts,
/// suites and regression tests differ only in their streams and budgets.
@NullMarked
package dev.labrys.harness.search.campaign;

import org.jspecify.annotations.NullMarked;
