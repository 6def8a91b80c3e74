/*
 * Licensed to the Apache Software Foundation (ASF) under one or more
 * contributor license agreements.  See the NOTICE file distributed with
 * this work for additional information regarding copyright ownership.
 * The ASF licenses this file to You under the Apache License, Version 2.0
 * (the "License"); you may not use this file except in compliance with
 * the License.  You may obtain a copy of the License at
 *
 *     http://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
/// Connects a Raft implementation to Labrys.
///
/// - If it has its own threads, sockets and files, see [dev.labrys.sdk.server].
/// - If its caller provides time, messages and storage, implement [dev.labrys.sdk.node.Node], and
///   pass that to [ProtocolServer].
///
/// Either way, [RegressionTests] runs the tests that `labrys keep` has saved.
@NullMarked
package dev.labrys.sdk;

import org.jspecify.annotations.NullMarked;
