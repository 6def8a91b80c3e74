/// Links through Shopify's Toxiproxy, which is controlled with toxiproxy-java.
@NullMarked
package dev.labrys.nemesis.links;

import org.jspecify.annotations.NullMarked;
