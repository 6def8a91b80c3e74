<%-- How new a finding is. --%>
@param Summary.Novelty novelty
<span class="pill ${novelty.fails() ? "invalid" : novelty == Summary.Novelty.NOT_REPRODUCED ? "valid" : ""}">${novelty.toString()}</span>
